using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;
using RingMode = Microkernel.Driver.V1.RingMode;

namespace Microkernel.Kernel.Heartbeat;

/// <summary>Builds the heartbeat driver's configuration from the store.</summary>
internal static class HeartbeatConfigurationBuilder
{
    /// <summary>Round trips and jitter, which only people look at, may be this old.</summary>
    private static readonly TimeSpan CalmReportInterval = TimeSpan.FromSeconds(10);

    /// <summary>The configuration that the objects ask for; null while there is no key yet.</summary>
    /// <param name="snapshot">The store.</param>
    /// <param name="core">Who asks.</param>
    /// <param name="open">Opens a sealed key.</param>
    /// <param name="peers">The nodes that this one beats with; null for all.</param>
    public static ConfigureRequest? Build(
        ClusterSnapshot snapshot, CoreHandshake core, Func<HeartbeatKeyMaterial, byte[]> open,
        IReadOnlySet<string>? peers = null)
    {
        if (snapshot.HeartbeatKey is not { } keys)
        {
            return null;
        }

        var cluster = snapshot.Cluster;
        var request = new ConfigureRequest
        {
            Cluster = core.Cluster,
            Node = core.Node,
            CoreEpoch = core.CoreEpoch,
            Interval = Duration.FromTimeSpan(cluster.HeartbeatInterval),
            Timeout = Duration.FromTimeSpan(cluster.HeartbeatTimeout),
            RingMode = cluster.IsPassive ? RingMode.Passive : RingMode.Active,
            // The leader must learn at once that a node is still heard after it was proven off.
            ReportInterval = snapshot.Leader?.Node == core.Node
                && snapshot.Members.Values.Any(one => one.Proof is not null)
                ? null
                : Duration.FromTimeSpan(CalmReportInterval),
            Keys =
            {
                HeartbeatKeyRotation.InOrder(keys)
                    .Select(key => new HeartbeatKey { Id = key.Id, Secret = ByteString.CopyFrom(open(key)) }),
            },
        };
        if (HasLeft(snapshot, core))
        {
            return request;
        }

        request.Rings.Add(snapshot.OfKind(Object.SpecOneofCase.Ring).Select(ring => RingOf(ring, core.Node, peers))
            .OfType<RingConfiguration>());
        return request;
    }

    /// <summary>Whether this core has reported that its node left: then it beats no more.</summary>
    public static bool HasLeft(ClusterSnapshot snapshot, CoreHandshake core) =>
        snapshot.Reports.GetValueOrDefault(core.Node) is { Left: true } report && report.CoreEpoch == core.CoreEpoch;

    /// <summary>A ring as one node uses it; null when the node, or each of its peers, is not on it.</summary>
    private static RingConfiguration? RingOf(Object ring, string node, IReadOnlySet<string>? peers)
    {
        var spec = ring.Ring;
        var own = spec.Addresses.FirstOrDefault(address => address.Node == node);
        var isPeer = spec.Addresses.Where(address => address.Node != node)
            .ToLookup(address => peers?.Contains(address.Node) != false);
        if (own is null || !isPeer.Contains(true))
        {
            return null;
        }

        return new RingConfiguration
        {
            Name = ring.Metadata.Name,
            Port = spec.Port,
            LocalAddress = own.Address,
            Mtu = spec.Mtu,
            Multicast = spec.Multicast is { } multicast
                ? new RingMulticast { Address = multicast.Address, Ttl = multicast.Ttl }
                : null,
            Members = { isPeer[true].Select(peer => new RingMember { Node = peer.Node, Address = peer.Address }) },
            OtherAddresses = { isPeer[false].Select(other => other.Address) },
        };
    }
}
