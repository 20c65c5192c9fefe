using Microkernel.Drivers.Heartbeat.Rings;
using Microkernel.Drivers.Heartbeat.Wire;

namespace Microkernel.Drivers.Heartbeat.Engine;

/// <summary>Takes what the ports hold and hears the peers in it.</summary>
internal sealed partial class BeatReceiver(EngineState state, HeartbeatMetrics metrics, ILogger logger)
{
    // One pass takes this many datagrams from a port at most, so that a flood does not keep our own beats back.
    private const int MostPerPass = 128;

    // The largest packet of a ring is 9000 bytes.
    private const int LongestDatagram = 9216;

    // A beat counts as proof that its sender lives when it echoes one of ours that is no older than this.
    private static readonly TimeSpan FreshAtLeast = TimeSpan.FromSeconds(1);

    private readonly byte[] _buffer = new byte[LongestDatagram];

    /// <summary>Monotonic time at which a datagram was last dropped.</summary>
    public TimeSpan LastDrop { get; private set; }

    /// <summary>Takes what waits; false when more may wait.</summary>
    /// <param name="sleep">The sleep that has just ended, if any.</param>
    public bool Drain(Sleep? sleep)
    {
        var drained = true;
        foreach (var ring in state.Rings.Rings)
        {
            drained &= Drain(ring, sleep);
        }

        return drained;
    }

    private bool Drain(Ring ring, Sleep? sleep)
    {
        if (ring.Port is not { } port)
        {
            return true;
        }

        for (var taken = 0; taken < MostPerPass; taken++)
        {
            if (!port.TryReceive(_buffer, out var length, out var source))
            {
                return true;
            }

            var now = state.Time.Now;
            var arrival = sleep?.Date(now - port.AgeOfLast()) is { } dated && dated.Running <= state.Running.Now
                ? dated
                : new Arrival(now, state.Running.Now);
            Take(ring, source, _buffer.AsSpan(0, length), arrival);
        }
        return false;
    }

    private void Take(Ring ring, RingAddress source, Span<byte> datagram, Arrival arrived)
    {
        metrics.Received(datagram.Length);
        DropReason? dropped;
        if (ring.Links.TryGetValue(source, out var link))
        {
            dropped = Take(link, datagram, arrived);
            if (dropped is { } reason)
            {
                link.Drops.Add(reason, arrived.Time);
            }
        }
        else if (ring.Others.Contains(source))
        {
            return;
        }
        else
        {
            dropped = DropReason.UnknownSource;
            ring.Drops.Add(DropReason.UnknownSource, arrived.Time);
        }
        if (dropped is { } counted)
        {
            LastDrop = arrived.Time;
            metrics.Dropped(counted);
        }
    }

    private DropReason? Take(Link link, Span<byte> datagram, Arrival arrived)
    {
        if (!BeatHeader.TryRead(datagram, out var header, out var version))
        {
            if (version is 0 or BeatHeader.CurrentVersion)
            {
                return DropReason.Malformed;
            }

            link.Drops.OtherVersion = version;
            return DropReason.OtherVersion;
        }
        if (header.Instance == state.Instance)
        {
            return DropReason.Reflected;
        }

        var peer = link.Peer;
        if (header.Instance == UInt128.Zero || header.Link == 0)
        {
            return DropReason.Malformed;
        }

        if (peer.HasRetired(header.Instance) || (header.Instance == peer.Instance && !link.CouldBeNew(header)))
        {
            return DropReason.Replayed;
        }

        if (!state.Ciphers.Knows(header.KeyId))
        {
            return DropReason.UnknownKey;
        }

        if (!state.Ciphers.TryOpen(datagram, header, out var payload))
        {
            return DropReason.BrokenSeal;
        }

        if (!BeatPayload.TryRead(payload, out var beat, out var names))
        {
            return DropReason.Malformed;
        }

        var expected = link.Names.Expected(beat.Flags);
        if (expected.Compare(names) is { } difference)
        {
            return difference;
        }

        if (beat.Flags.HasFlag(BeatFlags.ToGroup))
        {
            beat = beat with { Echo = BeatPayload.FindEcho(names[expected.Encoded.Length..], state.Instance) };
        }

        return Hear(link, header, beat, arrived);
    }

    private DropReason? Hear(Link link, in BeatHeader header, in Beat beat, Arrival arrived)
    {
        var echoesUs = beat.Echo.Instance == state.Instance;
        var established = header.Instance == link.Peer.Instance;
        var greeting = !established || !link.Proven;
        if (greeting)
        {
            var age = state.Time.Now - beat.Echo.Sent;
            if (!echoesUs || age < TimeSpan.Zero || age > FreshFor(state.Configuration!))
            {
                link.HearCandidate(header.Instance, beat, arrived.Time);
                return DropReason.Unproven;
            }
        }
        if (!established)
        {
            LogPeerStarted(link.Peer.Node, link.Ring);
            link.Peer.Establish(header.Instance);
        }
        if (!link.Hear(header, beat, arrived))
        {
            return DropReason.Replayed;
        }

        // The answer lets the peer establish us at once rather than with the next beat.
        link.ReplyDue |= greeting;
        if (echoesUs)
        {
            link.HearEcho(beat.Echo, arrived);
        }

        var before = link.Peer.Liveness;
        link.Peer.Hear(beat, arrived, state.Running.WorstLateness);
        LogStanding(link, before);
        return null;
    }

    private void LogStanding(Link link, PeerLiveness before)
    {
        if (link.Peer.Liveness == before)
        {
            return;
        }

        if (link.Peer.Liveness == PeerLiveness.Left)
        {
            LogPeerLeft(link.Peer.Node, link.Ring);
        }
        else
        {
            LogPeerHeard(link.Peer.Node, link.Ring);
        }
    }

    private static TimeSpan FreshFor(HeartbeatConfiguration configuration) =>
        configuration.Timeout * 2 > FreshAtLeast ? configuration.Timeout * 2 : FreshAtLeast;
}
