using System.Collections.Concurrent;
using System.Net.Security;
using System.Text;
using System.Text.Json;

namespace Microkernel.Drivers.Fencing.Agents;

/// <summary>
/// Without systems_uri, fence_redfish switches the last system that a controller lists, which in an enclosure may be
/// another host. The agent does not show that list, so the controller is asked for it.
/// </summary>
internal sealed class RedfishSystems
{
    public const string Agent = "fence:fence_redfish";

    private const int AnswerBytesMax = 1 << 20;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<Uri, string[]> _listed = [];

    /// <summary>Says why the parameters select no single host; null if they do, or if that is not known.</summary>
    /// <param name="parameters">Those of the agent.</param>
    /// <param name="asksAgain">Whether an earlier answer is not enough.</param>
    /// <param name="ct">Ends the question.</param>
    public async Task<string?> FindAmbiguityAsync(
        IReadOnlyDictionary<string, string> parameters, bool asksAgain, CancellationToken ct)
    {
        if (ValueOf(parameters, "systems_uri") is not null || AddressOf(parameters) is not { } address)
        {
            return null;
        }

        if (asksAgain || !_listed.ContainsKey(address))
        {
            _listed[address] = await ListAsync(address, parameters, ct) ?? _listed.GetValueOrDefault(address, []);
        }

        return _listed[address] is { Length: > 1 } systems
            ? $"{address.Host} controls {systems.Length} hosts. Set systems_uri to one of {string.Join(", ", systems)}"
            : null;
    }

    private static Uri? AddressOf(IReadOnlyDictionary<string, string> parameters)
    {
        var host = ValueOf(parameters, "ip", "ipaddr", "plug", "port");
        var port = host?.Count(letter => letter == ':') == 1 ? "" : $":{ValueOf(parameters, "ipport") ?? "443"}";
        var root = ValueOf(parameters, "redfish_uri")?.TrimEnd('/') ?? "/redfish/v1";
        return Uri.TryCreate($"https://{host}{port}{root}/Systems", UriKind.Absolute, out var address) ? address : null;
    }

    private static async Task<string[]?> ListAsync(
        Uri address, IReadOnlyDictionary<string, string> parameters, CancellationToken ct)
    {
        var isInsecure = ValueOf(parameters, "ssl_insecure")?.ToUpperInvariant() is "1" or "YES" or "ON" or "TRUE";
        using var handler = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false };
        handler.SslOptions.RemoteCertificateValidationCallback =
            (_, _, _, errors) => isInsecure || errors == SslPolicyErrors.None;
        using var client = new HttpClient(handler) { Timeout = Timeout, MaxResponseContentBufferSize = AnswerBytesMax };
        if (ValueOf(parameters, "password", "passwd") is { } password)
        {
            var account = Encoding.UTF8.GetBytes($"{ValueOf(parameters, "username", "login")}:{password}");
            client.DefaultRequestHeaders.Authorization = new("Basic", Convert.ToBase64String(account));
        }

        try
        {
            using var answer = JsonDocument.Parse(await client.GetByteArrayAsync(address, ct));
            var members = answer.RootElement.GetProperty("Members").EnumerateArray();
            return [.. members.Select(member => member.GetProperty("@odata.id").ToString())];
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException or JsonException
            or KeyNotFoundException or InvalidOperationException)
        {
            return null;
        }
    }

    private static string? ValueOf(IReadOnlyDictionary<string, string> parameters, params string[] names) => names
        .Select(name => parameters.GetValueOrDefault(name) ?? parameters.GetValueOrDefault(name.Replace('_', '-')))
        .FirstOrDefault(value => !string.IsNullOrEmpty(value));
}
