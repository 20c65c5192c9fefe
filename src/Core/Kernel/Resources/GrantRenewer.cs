using Grpc.Core;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Renews this node's grant to keep running resources: a write that succeeds only while there is a quorum and the
/// leader has not revoked the grant.
/// </summary>
internal sealed partial class GrantRenewer(
    CoreOptions options, ClusterTracker tracker, StateWriter writer, NodeIdentity self, TimeProvider time,
    ILogger<GrantRenewer> logger) : BackgroundService
{
    /// <summary>How long a grant lasts, from when it was asked for.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(10);

    /// <summary>By how much the clocks and watchdogs of two hosts may differ in speed.</summary>
    public const double ClockSkewFactor = 1.25;

    private static readonly TimeSpan Interval = Lifetime / 5;

    private readonly Lock _lock = new();
    private long? _granted;

    /// <summary>Whether this node has a watchdog, and so needs grants at all.</summary>
    public bool IsNeeded => options.Watchdog.Length > 0;

    /// <summary>Time since the last grant was asked for that was given; null when none ever was.</summary>
    public TimeSpan? SinceGrant
    {
        get
        {
            lock (_lock)
            {
                return _granted is { } at ? time.GetElapsedTime(at) : null;
            }
        }
    }

    /// <summary>
    /// Whether anything may be started: never after the cluster may have taken this node for reset, nor while it counts
    /// on a watchdog that this node no longer has.
    /// </summary>
    public bool MayStart => IsNeeded ? SinceGrant < Lifetime : tracker.Current.Arbiter.Use == ArbiterUse.Unspecified;

    /// <summary>Whether a leader may be waiting for a node's watchdog, or has recorded the node as fenced.</summary>
    public static bool IsRevoked(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node) is { State: MemberState.Unclean } or { Proof: not null };

    /// <summary>Hands the grant back by a compare-and-swap; false if the leader has revoked it first.</summary>
    /// <exception cref="RpcException">The store does not take the write.</exception>
    public async Task<bool> HandBackAsync(CancellationToken ct)
    {
        for (var snapshot = tracker.Current; !IsRevoked(snapshot, self.Node); snapshot = tracker.Current)
        {
            var revision = await writer.TryAsync(
                [StateWriter.NotAfter(StateKeys.Member(self.Node), snapshot.Revision)],
                [StateWriter.Put(StateKeys.Grant(self.Node), new GrantRecord { Incarnation = self.Incarnation })], ct);
            await tracker.WaitForAsync(revision ?? snapshot.Revision + 1, ct);
            if (revision is not null)
            {
                return true;
            }
        }

        return false;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!IsNeeded)
        {
            return;
        }

        var due = new Signal();
        using var timer = time.CreateTimer(_ => due.Set(), null, Interval, Interval);
        // What a node is to start after a takeover does not wait for the next turn.
        tracker.FollowWhile(_ => !MayStart, due.Set);
        try
        {
            for (var sequence = 1UL; ; sequence++)
            {
                await AskAsync(sequence, stoppingToken);
                await due.WaitAsync(Timeout.InfiniteTimeSpan, time, stoppingToken);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The core stops.
        }
    }

    private async Task AskAsync(ulong sequence, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        if (snapshot.Members.GetValueOrDefault(self.Node) is not { State: MemberState.Online } member ||
            member.Incarnation != self.Incarnation)
        {
            return;
        }

        var asked = time.GetTimestamp();
        using var over = new CancellationTokenSource(Lifetime, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, over.Token);
        try
        {
            var granted = await writer.TryAsync(
                [StateWriter.AtRevision(StateKeys.Member(self.Node), snapshot.MemberRevisions[self.Node])],
                [StateWriter.Put(
                    StateKeys.Grant(self.Node),
                    new GrantRecord { Incarnation = self.Incarnation, Sequence = sequence })],
                limit.Token) is not null;
            if (!granted)
            {
                return;
            }

            lock (_lock)
            {
                _granted = asked;
            }
        }
        catch (RpcException e)
        {
            LogNotGranted(logger, e.Status.Detail);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            LogNotGranted(logger, "the store does not answer");
        }
    }
}
