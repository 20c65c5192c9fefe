using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;

namespace Simulation.Cluster.Hosts;

/// <summary>
/// What a host hears of the others: who has power, a driver that beats, and a network that lets the beats through.
/// </summary>
internal sealed class SimulatedRings(ClusterWorld world, SimulatedHost host, SimulatedDriver driver, HostTime time)
    : HeartbeatService.HeartbeatServiceBase
{
    private const int BeatMs = 100;

    private readonly Dictionary<SimulatedHost, Peer> _peers = [];
    private int _timeoutMs = 450;
    private ulong _coreEpoch;
    private bool _hasLeft;

    /// <summary>Whether it beats.</summary>
    public bool IsBeating { get; private set; }

    /// <summary>What it was last told.</summary>
    public ConfigureRequest? Configuration { get; private set; }

    public IEnumerable<PeerChange> Peers => _peers.Select(pair => Describe(pair.Key, pair.Value));

    /// <summary>Beats and listens from now on.</summary>
    public void Begin() => _ = BeatAsync();

    /// <summary>Beats no more until it is configured again, as an instance that only observes.</summary>
    public void Rest() => IsBeating = false;

    public override Task<ConfigureResponse> Configure(ConfigureRequest request, ServerCallContext context)
    {
        driver.RequireActive(request.DriverGeneration);
        _timeoutMs = (int)request.Timeout.ToTimeSpan().TotalMilliseconds;
        _coreEpoch = request.CoreEpoch;
        Configuration = request;
        foreach (var (other, peer) in _peers.ToList())
        {
            peer.Told = null;
            if (request.Rings.Count > 0 && !BeatsWith(other))
            {
                _peers.Remove(other);
            }
        }

        var beats = request.Rings.Count > 0;
        if (beats && !IsBeating)
        {
            _hasLeft = false;
        }

        IsBeating = beats;
        return Task.FromResult(new ConfigureResponse());
    }

    public override Task<LeaveResponse> Leave(LeaveRequest request, ServerCallContext context)
    {
        _hasLeft = true;
        return Task.FromResult(new LeaveResponse());
    }

    private async Task BeatAsync()
    {
        while (true)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(BeatMs), time);
            if (!IsBeating)
            {
                continue;
            }

            foreach (var other in world.Hosts.Where(BeatsWith))
            {
                Listen(other);
            }
        }
    }

    /// <summary>What is heard is told this often, changed or not.</summary>
    private double ToldEveryMs => Configuration?.ReportInterval?.ToTimeSpan().TotalMilliseconds ?? 1000;

    /// <summary>Without boards, a host that stands still is heard and deaf, which is no evidence about it.</summary>
    private bool IsFrozen => driver.Process.IsPaused && world.Moods.Boards is not null;

    private bool BeatsWith(SimulatedHost other) =>
        Configuration?.Rings.Any(ring => ring.Members.Any(member => member.Node == other.Name)) == true;

    private void Listen(SimulatedHost other)
    {
        if (!_peers.TryGetValue(other, out var peer))
        {
            _peers[other] = peer = new Peer();
        }

        // The kernel gives what arrives to the socket that was bound last.
        var isListening = host.Drivers.LastOrDefault(one => one.Rings.IsBeating) == driver;
        var rings = other.Drivers.LastOrDefault(one => one.Rings.IsBeating || one.Rings._hasLeft)?.Rings;
        var passes = world.OffTheRings != host && world.OffTheRings != other;
        if (rings is not null && isListening && passes
            && (world.CutsSpareRings || !world.Consensus.Network.IsCut(other.Id, host.Id)))
        {
            if (rings._hasLeft)
            {
                peer.SaidGoodbye = true;
            }
            else if (rings.IsBeating && rings.BeatsWith(host) && !rings.IsFrozen)
            {
                (peer.HeardMs, peer.SaidGoodbye) = (world.NowMs, false);
                peer.HearsUs = rings._peers.GetValueOrDefault(host) is { HeardMs: { } heard }
                    && world.NowMs - heard < rings._timeoutMs;
                peer.CoreEpoch = rings._coreEpoch;
                peer.CoreAttached = other.Core is not null;
            }
        }

        var now = Describe(other, peer);
        var (state, deaf) = (now.State, now.Deaf);
        if (peer.Told != (state, deaf, peer.CoreAttached, peer.CoreEpoch) || world.NowMs >= peer.ToldMs + ToldEveryMs)
        {
            (peer.Told, peer.ToldMs) = ((state, deaf, peer.CoreAttached, peer.CoreEpoch), world.NowMs);
            driver.Publish(new WatchStateResponse { Peer = now });
        }
    }

    private PeerChange Describe(SimulatedHost other, Peer peer)
    {
        var silence = peer.HeardMs is { } heard ? world.NowMs - heard : (long?)null;
        var isHeard = silence < _timeoutMs;
        return new PeerChange
        {
            Node = other.Name,
            State = peer.SaidGoodbye ? PeerState.Left : isHeard ? PeerState.Heard
                : silence is null ? PeerState.Unspecified : PeerState.Silent,
            CoreAttached = peer.CoreAttached && isHeard,
            CoreEpoch = peer.CoreEpoch,
            Deaf = isHeard && !peer.HearsUs,
            Rings =
            {
                new RingPeer
                {
                    Ring = "ring",
                    Heard = isHeard,
                    Silence = silence is { } ms ? Duration.FromTimeSpan(TimeSpan.FromMilliseconds(ms)) : null,
                },
            },
        };
    }

    private sealed class Peer
    {
        public long? HeardMs { get; set; }

        public bool SaidGoodbye { get; set; }

        public bool HearsUs { get; set; }

        public bool CoreAttached { get; set; }

        public ulong CoreEpoch { get; set; }

        public (PeerState, bool, bool, ulong)? Told { get; set; }

        public long ToldMs { get; set; }
    }
}
