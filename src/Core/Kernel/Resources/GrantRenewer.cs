using Grpc.Core;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Renews this node's grant to keep running resources: a write that succeeds only while there is a quorum and the
/// leader has not revoked the grant.
/// </summary>
internal sealed partial class GrantRenewer(
    KernelOptions options, ClusterTracker tracker, StateWriter writer, NodeIdentity self, TimeProvider time,
    ILogger<GrantRenewer> logger) : Controller
{
    /// <summary>How long a grant lasts at least, from when it was asked for.</summary>
    public static readonly TimeSpan LifetimeMin = TimeSpan.FromSeconds(10);

    /// <summary>The end of a grant that a node without a quorum uses to stop its resources.</summary>
    public static readonly TimeSpan StopTime = TimeSpan.FromSeconds(5);

    /// <summary>By how much the clocks and watchdogs of two hosts may differ in speed.</summary>
    public const double ClockSkewFactor = 1.25;

    private static readonly TimeSpan Interval = LifetimeMin / 5;

    /// <summary>The last grant. It is one object, as the watchdog's thread reads it.</summary>
    private Grant? _granted;
    private ulong _sequence;

    /// <summary>Whether this node has a watchdog, and so needs grants at all.</summary>
    public bool IsNeeded => options.Watchdog.Length > 0;

    /// <summary>Time since the last grant was asked for that was given; null when none ever was.</summary>
    public TimeSpan? SinceGrant => _granted is { } grant ? time.GetElapsedTime(grant.Asked) : null;

    /// <summary>How long the last grant lasts.</summary>
    public TimeSpan Lifetime => _granted?.Lifetime ?? LifetimeMin;

    /// <summary>
    /// Whether anything may be started: never after the cluster may have taken this node for reset, nor while it counts
    /// on a watchdog that this node no longer has.
    /// </summary>
    public bool MayStart => IsNeeded ? SinceGrant < Lifetime : tracker.Current.Arbiter.Use == ArbiterUse.Unspecified;

    /// <summary>The lifetime with which a node stops nothing during a tolerated silence and an election.</summary>
    public static TimeSpan LifetimeFor(EffectiveCluster cluster) =>
        Waits.Longest(LifetimeMin, cluster.Tolerance + TimeSpan.FromSeconds(1) + StopTime);

    /// <summary>Whether a leader may be waiting for a node's watchdog, or has recorded the node as fenced.</summary>
    public static bool IsRevoked(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node) is { State: MemberState.Unclean } or { Proof: not null };

    /// <summary>Hands the grant back by a compare-and-swap; false if the leader has revoked it first.</summary>
    /// <exception cref="RpcException">The store does not take the write.</exception>
    public async Task<bool> HandBackAsync(CancellationToken ct)
    {
        for (var snapshot = tracker.Current; !IsRevoked(snapshot, self.Node); snapshot = tracker.Current)
        {
            var revision = await WriteAsync(snapshot, sequence: 0, ct);
            await tracker.WaitForAsync(revision ?? snapshot.Revision + 1, ct);
            if (revision is not null)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>What a node is to start after a takeover does not wait for the next interval.</summary>
    public override void Watch(Triggers on) => on.While(_ => IsNeeded && !MayStart);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var member = snapshot.Members.GetValueOrDefault(self.Node);
        if (!IsNeeded || member?.State != MemberState.Online || member.Incarnation != self.Incarnation)
        {
            return IsNeeded ? Interval : null;
        }

        var asked = time.GetTimestamp();
        using var over = new CancellationTokenSource(LifetimeMin, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, over.Token);
        try
        {
            _sequence++;
            if (await WriteAsync(snapshot, _sequence, limit.Token) is not null)
            {
                // A leader waits for the lifetime in this core's report, which only grows.
                var report = snapshot.Reports.GetValueOrDefault(self.Node);
                var watchdog = report?.Incarnation == self.Incarnation ? report.Watchdog : null;
                _granted = new Grant(asked, watchdog?.Grant?.ToTimeSpan() ?? LifetimeMin);
            }
        }
        catch (Exception e) when (e is RpcException or OperationCanceledException && !ct.IsCancellationRequested)
        {
            LogNotGranted(logger, (e as RpcException)?.Status.Detail ?? "the store does not answer");
        }

        return Interval - time.GetElapsedTime(asked);
    }

    private Task<long?> WriteAsync(ClusterSnapshot snapshot, ulong sequence, CancellationToken ct) =>
        writer.CommitAsync(
            new Transaction().IfUnchanged(Tables.Members, self.Node, snapshot)
                .Put(Tables.Grants, self.Node, new GrantRecord { Incarnation = self.Incarnation, Sequence = sequence }),
            ct);

    [LoggerMessage(1520, LogLevel.Warning, "The cluster did not grant that this node keeps running resources: {Reason}",
        EventName = "NotGranted")]
    private static partial void LogNotGranted(ILogger logger, string reason);

    private sealed record Grant(long Asked, TimeSpan Lifetime);
}
