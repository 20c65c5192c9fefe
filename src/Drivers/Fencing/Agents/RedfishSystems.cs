using System.Collections.Concurrent;
using System.Net.Security;
using System.Text;
using System.Text.Json;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Fencing.Agents;

/// <summary>
/// Without systems_uri, fence_redfish switches the last system that a controller lists, which in an enclosure may be
/// another host. The agent does not show that list, so the controller is asked for it.
/// </summary>
internal sealed class RedfishSystems
{
    public const string Agent = "fence:fence_redfish";

    private const int AnswerBytesMax = 1 << 20;

    /// <summary>A controller that never gives its list must not slow down every question.</summary>
    private const int FailuresMax = 3;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<Uri, (string[]? Systems, int Failures)> _listed = [];

    /// <summary>Runs an action of the agent, but refuses if the parameters are known to select several hosts.</summary>
    public async Task<FenceResult> GuardAsync(
        FenceAction action, IReadOnlyDictionary<string, string> parameters, Func<Task<FenceResult>> run,
        CancellationToken ct)
    {
        if (ValueOf(parameters, "systems_uri") is not null || AddressOf(parameters) is not { } address)
        {
            return await run();
        }

        // A question goes first, so that a wrong password costs one failed login and not two.
        var answer = action is FenceAction.Status or FenceAction.Monitor ? await run() : null;
        if (answer is { Succeeded: false })
        {
            return answer;
        }

        var known = _listed.GetValueOrDefault(address);
        if (action != FenceAction.Status || known is (null, < FailuresMax))
        {
            var listed = await ListAsync(address, parameters, ct);
            _listed[address] = listed is null ? (known.Systems, known.Failures + 1) : (listed, 0);
        }

        return _listed[address].Systems is { Length: > 1 } all
            ? new FenceResult(
                false, FenceVerdict.Refused,
                $"{address.Host} controls {all.Length} hosts. Set systems_uri to one of {string.Join(", ", all)}")
            : answer ?? await run();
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
