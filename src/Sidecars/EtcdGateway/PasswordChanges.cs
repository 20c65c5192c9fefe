using System.Collections.Concurrent;
using Microkernel.Driver;

namespace Microkernel.EtcdGateway;

/// <summary>Takes the password that each monitor brings.</summary>
internal sealed class PasswordChanges(TimeProvider time)
{
    /// <summary>Both work for so long. A Patroni that is locked out reloads only after its retry_timeout.</summary>
    private static readonly TimeSpan Overlap = TimeSpan.FromSeconds(15);

    /// <summary>Deriving a token is too slow for each monitor.</summary>
    private readonly ConcurrentDictionary<string, (string Digest, string TokenHash, long Since)> _known = [];

    /// <summary>Returns the settings that a gateway needs now; null if it has them.</summary>
    public GatewaySettings? Apply(ResourceOperation monitor, GatewaySettings running)
    {
        var reader = new ParameterReader(monitor.Parameters, node: "");
        if (reader.Text("user") is not { } user || reader.Text("password") is not { } password)
        {
            return null;
        }

        var digest = GatewaySettings.HashOf($"{user}\0{password}");
        if (!_known.TryGetValue(monitor.Resource, out var known) || known.Digest != digest)
        {
            var token = GatewaySettings.TokenOf(running.Prefix, user, password);
            known = (digest, GatewaySettings.HashOf(token), time.GetTimestamp());
            _known[monitor.Resource] = known;
        }

        if (known.TokenHash != running.TokenHash)
        {
            return running with { TokenHash = known.TokenHash, FormerTokenHash = running.TokenHash };
        }

        var isOver = running.FormerTokenHash is not null && time.GetElapsedTime(known.Since) >= Overlap;
        return isOver ? running with { FormerTokenHash = null } : null;
    }

    public void Forget(string resource) => _known.TryRemove(resource, out _);
}
