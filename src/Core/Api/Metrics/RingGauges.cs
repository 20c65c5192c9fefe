using System.Diagnostics.Metrics;
using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;

namespace Microkernel.Api.Metrics;

/// <summary>Gauges of this node's heartbeat links to its peers, by ring.</summary>
internal static class RingGauges
{
    public static void AddTo(Meter meter, ScrapedStatus status)
    {
        // Labels: ring, peer.
        Add("microkernel_ring_peer_heard", "1 while a peer is heard on a ring.", peer => peer.Heard ? 1 : 0);
        // Labels: ring, peer.
        Add("microkernel_ring_peer_deaf", "1 while a peer is heard on a ring and does not hear this node there.",
            peer => peer.Deaf ? 1 : 0);
        // Labels: ring, peer.
        Add("microkernel_ring_peer_loss_ratio", "Share of a peer's heartbeats lost lately on a ring.",
            peer => peer.LossRatio);
        // Labels: ring, peer.
        Add("microkernel_ring_peer_round_trip_seconds", "Smoothed round trip to a peer on a ring.",
            peer => Seconds(peer.RoundTrip));
        // Labels: ring, peer.
        Add("microkernel_ring_peer_jitter_seconds", "Smoothed jitter of a peer's heartbeats on a ring.",
            peer => Seconds(peer.Jitter));
        // Labels: ring, peer.
        Add("microkernel_ring_peer_silence_seconds", "Time since a peer was last heard on a ring.",
            peer => Seconds(peer.Silence));

        void Add(string name, string description, Func<RingPeerStatus, double?> read) =>
            meter.CreateObservableGauge(name, () => Measure(status.Current, read), description: description);
    }

    private static IEnumerable<Measurement<double>> Measure(
        GetStatusResponse status, Func<RingPeerStatus, double?> read) =>
        from ring in status.Rings
        from peer in ring.Peers
        let value = read(peer)
        where value is not null
        select new Measurement<double>(value.Value, new("ring", ring.Name), new("peer", peer.Node));

    private static double? Seconds(Duration? duration) => duration?.ToTimeSpan().TotalSeconds;
}
