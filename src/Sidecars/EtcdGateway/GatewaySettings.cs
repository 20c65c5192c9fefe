using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using Microkernel.Driver;

namespace Microkernel.EtcdGateway;

/// <summary>What one gateway serves, and to whom. It holds no secret, so it can be kept in a file.</summary>
/// <param name="Port">TCP port on 127.0.0.1.</param>
/// <param name="Prefix">How all keys begin that the user may reach.</param>
/// <param name="TokenHash">SHA-256 of the token of the present password.</param>
/// <param name="LeaderKey">The key that names the node to be promoted; null for none.</param>
/// <param name="IsPromoted">Whether the cluster has promoted this instance.</param>
internal sealed record GatewaySettings(int Port, string Prefix, string TokenHash, string? LeaderKey, bool IsPromoted)
{
    public const int PortDefault = 2379;

    private const int HashRounds = 100_000;

    /// <summary>That of the password before, while clients change over.</summary>
    public string? FormerTokenHash { get; init; }

    [JsonIgnore]
    public string LeaderKeyOrDefault => LeaderKey ?? Prefix + "leader";

    /// <summary>Where Patroni keeps its other keys: beside the leader key.</summary>
    [JsonIgnore]
    public string Folder => LeaderKeyOrDefault[..(LeaderKeyOrDefault.LastIndexOf('/') + 1)];

    /// <exception cref="AgentArgumentException">A parameter is missing or malformed.</exception>
    public static GatewaySettings Read(AgentParameters parameters)
    {
        var reader = new ParameterReader(parameters, node: "");
        var prefix = reader.Required("prefix");
        if (prefix.Split('/') is not ["", not ("" or "microkernel" or "drivers"), .., ""])
        {
            throw reader.Wrong("prefix", "a folder such as /service/main/, outside of /microkernel/ and /drivers/");
        }

        var leaderKey = reader.Text("leader-key");
        if (leaderKey?.StartsWith(prefix, StringComparison.Ordinal) == false)
        {
            throw reader.Wrong("leader-key", $"a key that begins with {prefix}");
        }

        var port = (int)(reader.Number("port", 1024, ushort.MaxValue) ?? PortDefault);
        var token = TokenOf(prefix, reader.Required("user"), reader.Required("password"));
        return new GatewaySettings(port, prefix, HashOf(token), leaderKey, IsPromoted: false);
    }

    /// <summary>
    /// The token follows from the credentials, so it outlives this process: Patroni does not sign in again when the
    /// renewal of its lease is refused.
    /// </summary>
    public static string TokenOf(string prefix, string user, string password) => Convert.ToHexString(
        Rfc2898DeriveBytes.Pbkdf2(
            password, Encoding.UTF8.GetBytes($"{prefix}\0{user}"), HashRounds, HashAlgorithmName.SHA256, 32));

    public bool Accepts(string token) => HashOf(token) == TokenHash || HashOf(token) == FormerTokenHash;

    public static string HashOf(string token) => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(token)));
}

[JsonSerializable(typeof(GatewaySettings))]
internal sealed partial class SettingsJson : JsonSerializerContext;
