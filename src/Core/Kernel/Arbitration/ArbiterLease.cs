using System.Net;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Arbitration;

/// <summary>
/// Claims and renews the arbiter's lease while this node is partitioned from the other of two, and releases it
/// afterwards.
/// </summary>
internal sealed partial class ArbiterLease(
    ArbiterClient arbiter, IQuorum quorum, ClusterTracker tracker, PeerTable peers, GrantRenewer grants,
    IHostProbe host, NodeIdentity self, TimeProvider time, ILogger<ArbiterLease> logger) : Controller, ILeaseHolder
{
    private static readonly TimeSpan RenewInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    private readonly FifoLock _record = new();
    private volatile Held? _held;
    private Quiet _quiet = new(quorum.Exchanges, time.GetTimestamp());
    private string _refusal = "";
    private long? _apartSince;

    public TwoNodeState Standing => quorum.Pair is not { BothVote: true } ? TwoNodeState.None
        : tracker.Current.Arbiter.Use == ArbiterUse.Unspecified ? TwoNodeState.Unarbitrated
        : SinceLease < ArbiterPolicy.Lease ? TwoNodeState.HoldsLease
        : TwoNodeState.NeedsLease;

    public TimeSpan? SinceLease => _held is { } held ? time.GetElapsedTime(held.Asked) : null;

    /// <summary>For how long the other cannot have had the lease; null where this node has not claimed it.</summary>
    public TimeSpan? HeldFor => _held is { } held ? time.GetElapsedTime(held.Since) : null;

    /// <summary>Why the last claim failed; empty where none has.</summary>
    public string Refusal => _refusal;

    /// <summary>
    /// The count of exchanges with the other, and for how long at least it has stood: no grant is younger.
    /// </summary>
    public (ulong Exchanges, TimeSpan For) Silence()
    {
        var exchanges = quorum.Exchanges;
        if (_quiet.Exchanges != exchanges)
        {
            _quiet = new Quiet(exchanges, time.GetTimestamp());
        }

        return (exchanges, time.GetElapsedTime(_quiet.Since));
    }

    /// <summary>
    /// Records that this node continues alone. It succeeds only if nobody else has had the lease since this node got
    /// it.
    /// </summary>
    /// <param name="heldFor">For how long that must be so.</param>
    /// <param name="ct">Ends it early.</param>
    /// <exception cref="RpcException">It was not recorded.</exception>
    public async Task GoAloneAsync(TimeSpan heldFor, CancellationToken ct)
    {
        using var turn = await _record.EnterAsync(ct);
        if (quorum.Pair is not { } pair || _held is not { } held || time.GetElapsedTime(held.Since) < heldFor ||
            await ReadIfHeldAsync(pair, held, ct) is not { } current ||
            await arbiter.GoAloneAsync(pair, current, ct) is null)
        {
            throw new RpcException(new Status(StatusCode.Aborted, "the arbiter's lease was lost meanwhile"));
        }
    }

    public override TimeSpan RetryInterval => PollInterval;

    public override void Watch(Triggers on)
    {
        on.Quorum().While(now => now.Arbiter.Use != ArbiterUse.Unspecified);
        peers.Changed += Wake;
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        Silence();
        try
        {
            return await ClaimOrReleaseAsync(ct);
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            Refuse($"the arbiter does not answer: {(e is RpcException rpc ? rpc.Reason() : e.Message)}");
            throw;
        }
    }

    private async Task<TimeSpan?> ClaimOrReleaseAsync(CancellationToken ct)
    {
        if (Standing is TwoNodeState.NeedsLease or TwoNodeState.HoldsLease && quorum.Pair is { } pair && IsApart(pair))
        {
            if (_apartSince is null)
            {
                await LetTheOtherGoFirstAsync(pair, ct);
            }
            else if (quorum.IsStalled)
            {
                await YieldAsync(ct);
            }
            else
            {
                await Task.Delay(await ClaimAsync(pair, ct) ? RenewInterval : PollInterval * 2, time, ct);
            }

            return TimeSpan.Zero;
        }
        _apartSince = null;
        _refusal = "";
        // Until there is a grant the lease feeds the watchdog.
        if (_held is { } held && (grants.SinceGrant < ArbiterPolicy.Lease || SinceLease > GrantRenewer.LifetimeMin))
        {
            await ReleaseAsync(held, ct);
        }

        return _held is null && tracker.Current.Arbiter.Use == ArbiterUse.Unspecified ? null : PollInterval;
    }

    /// <summary>
    /// The rings tell both nodes of a cut at the same moment, and first. A node that is being fenced gets no grants on
    /// purpose.
    /// </summary>
    private bool IsApart(NodePair pair)
    {
        var snapshot = tracker.Current;
        return !quorum.HasQuorum ||
            peers.Find(pair.Other)?.Change.State == PeerState.Silent
                && !quorum.AnsweredWithin(pair.Other, snapshot.Cluster.HeartbeatTimeout) ||
            grants.SinceGrant >= ArbiterPolicy.Lease
                && snapshot.Members.GetValueOrDefault(self.Node)?.State == MemberState.Online;
    }

    private async Task LetTheOtherGoFirstAsync(NodePair pair, CancellationToken ct)
    {
        var since = time.GetTimestamp();
        var snapshot = tracker.Current;
        _apartSince = since;
        if (_held is not null)
        {
            return;
        }

        var delay = ArbiterPolicy.ClaimDelay(
            snapshot.Arbiter, await arbiter.ReachesGatewayAsync(pair, ct) && !IsUnplugged(snapshot),
            PriorityFencing.Yields(snapshot, self.Node, pair.Other));
        if (delay - time.GetElapsedTime(since) is { Ticks: > 0 } left)
        {
            await Task.Delay(left, time, ct);
        }
    }

    /// <summary>A declared gateway knows better: both ends of a direct cable lose their carrier.</summary>
    private bool IsUnplugged(ClusterSnapshot snapshot)
    {
        var carriers =
            from ring in snapshot.OfKind(V1.Object.SpecOneofCase.Ring)
            from member in ring.Ring.Addresses
            where member.Node == self.Node
            select !IPAddress.TryParse(member.Address, out var own) || host.HasCarrier(own);
        return ArbiterPolicy.DeviceOf(snapshot)?.FenceDevice.Parameters.ContainsKey("gateway") == false
            && !carriers.DefaultIfEmpty(true).Contains(true);
    }

    /// <summary>
    /// A node that cannot write its log cannot take over, and its lease would only get the healthy node reset.
    /// </summary>
    private async Task YieldAsync(CancellationToken ct)
    {
        Refuse("its own disk does not answer");
        if (_held is { } held)
        {
            await ReleaseAsync(held, ct);
        }

        await Task.Delay(PollInterval, time, ct);
    }

    private async Task<bool> ClaimAsync(NodePair pair, CancellationToken ct)
    {
        using var turn = await _record.EnterAsync(ct);
        var current = await arbiter.ReadAsync(pair, ct);
        if (current.Record.Claim != _held?.Claim)
        {
            _held = null;
        }

        if (ArbiterPolicy.AgainstClaim(
            current.Record, current.Age, tracker.Current.Arbiter, self.Node) is { } objection)
        {
            return Refuse(objection);
        }

        var claim = _held?.Claim ?? arbiter.Draw();
        var asked = time.GetTimestamp();
        if (await arbiter.SwapAsync(
            pair, current, new ArbiterRecord(current.Record) { Holder = self.Node, Claim = claim }, ct) is null)
        {
            return false;
        }

        if (_held is null)
        {
            LogClaimed(logger, pair.Other);
        }

        _held = new Held(claim, _held?.Since ?? time.GetTimestamp(), asked);
        _refusal = "";
        return true;
    }

    private async Task<VersionedRecord?> ReadIfHeldAsync(NodePair pair, Held held, CancellationToken ct)
    {
        var current = await arbiter.ReadAsync(pair, ct);
        return current.Record.Claim == held.Claim ? current : null;
    }

    private bool Refuse(string why)
    {
        if (why != _refusal)
        {
            LogRefused(logger, why);
        }

        _refusal = why;
        return false;
    }

    /// <summary>Where this fails the lease runs out.</summary>
    private async Task ReleaseAsync(Held held, CancellationToken ct)
    {
        _held = null;
        if (quorum.Pair is { } pair && await ReadIfHeldAsync(pair, held, ct) is { } current)
        {
            await arbiter.SwapAsync(pair, current, new ArbiterRecord(current.Record) { Holder = "", Claim = 0 }, ct);
        }
    }

    [LoggerMessage(
        1550, LogLevel.Warning, "Apart from {Other}: this node holds the arbiter's lease", EventName = "LeaseClaimed")]
    private static partial void LogClaimed(ILogger logger, string other);

    [LoggerMessage(1551, LogLevel.Warning, "This node does not get the lease: {Reason}", EventName = "LeaseRefused")]
    private static partial void LogRefused(ILogger logger, string reason);

    /// <summary>A lease: its claim, when that was first confirmed, and when the last renewal was asked for.</summary>
    private sealed record Held(ulong Claim, long Since, long Asked);

    private sealed record Quiet(ulong Exchanges, long Since);
}
