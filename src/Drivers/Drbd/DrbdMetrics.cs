using System.Diagnostics.Metrics;
using Microkernel.Drivers.Drbd.Kernel;
using Microkernel.Drivers.Drbd.Verification;

namespace Microkernel.Drivers.Drbd;

/// <summary>What the driver measures of resources, as of their last look.</summary>
internal static class DrbdMetrics
{
    private static readonly Meter Meter = new("Microkernel.Drivers.Drbd");

    public static void Observe(DrbdAgent agent)
    {
        // Labels: resource, state.
        Gauge("microkernel_drbd_role", "1 for the role that the node has.",
            (resource, state) => [Measurement(1, ("resource", resource.Name), ("state", Word(state.Role)))]);
        // Labels: resource, peer, state.
        Gauge("microkernel_drbd_connection_state", "1 for the state that the connection with the peer is in.",
            (resource, state) => state.Connections.Select(peer => Measurement(
                1, ("resource", resource.Name), ("peer", resource.PeerName(peer.Peer)), ("state", Word(peer.State)))));
        // Labels: resource, volume, state.
        Gauge("microkernel_drbd_disk_state", "1 for the state that the node's disk is in.",
            (resource, state) => state.Disks.Select(disk => Measurement(
                1, ("resource", resource.Name), ("volume", $"{disk.Volume}"),
                ("state", disk.IsClient ? "client" : Word(disk.State)))));
        // Labels: resource, volume, peer, state.
        Gauge("microkernel_drbd_replication_state", "1 for the state that replication to the peer is in.",
            (resource, state) => state.Replications.Select(peer => Measurement(
                1, ("resource", resource.Name), ("volume", $"{peer.Volume}"), ("peer", resource.PeerName(peer.Peer)),
                ("state", Word(peer.State)))));
        // Labels: resource, volume, peer.
        Gauge("microkernel_drbd_out_of_sync_bytes", "What the peer lacks.",
            (resource, state) => state.Replications.Select(peer => Measurement(
                peer.OutOfSyncBytes, ("resource", resource.Name), ("volume", $"{peer.Volume}"),
                ("peer", resource.PeerName(peer.Peer)))));
        // Labels: resource.
        Gauge("microkernel_drbd_split_brain", "1 while both sides have been written apart, 0 otherwise.",
            (resource, state) => [Measurement(resource.SplitFrom.Count > 0 ? 1 : 0, ("resource", resource.Name))]);
        // Labels: resource.
        Gauge("microkernel_drbd_mismatch", "1 from when a comparison finds a difference until it is repaired.",
            (resource, state) => [Measurement(resource.Finding == Finding.None ? 0 : 1, ("resource", resource.Name))]);

        void Gauge(string name, string help, Func<DrbdResource, DrbdState, IEnumerable<Measurement<long>>> measure) =>
            Meter.CreateObservableGauge(
                name,
                () => agent.Resources.Where(resource => resource.Last is not null)
                    .SelectMany(resource => measure(resource, resource.Last!)),
                description: help);
    }

    private static string Word(string state) => state.ToLowerInvariant();

    private static Measurement<long> Measurement(long value, params (string Name, string Value)[] labels) =>
        new(value, labels.Select(label => KeyValuePair.Create(label.Name, (object?)label.Value)));
}
