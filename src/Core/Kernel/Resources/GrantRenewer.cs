using System.Runtime.CompilerServices;
using Grpc.Core;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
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
    /// <summary>How long a grant lasts, from when it was asked for.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(10);

    /// <summary>By how much the clocks and watchdogs of two hosts may differ in speed.</summary>
    public const double ClockSkewFactor = 1.25;

    private static readonly TimeSpan Interval = Lifetime / 5;

    /// <summary>When the last grant was requested. It is boxed, as the watchdog's thread reads it.</summary>
    private StrongBox<long>? _granted;
    private ulong _sequence;

    /// <summary>Whether this node has a watchdog, and so needs grants at all.</summary>
    public bool IsNeeded => options.Watchdog.Length > 0;

    /// <summary>Time since the last grant was asked for that was given; null when none ever was.</summary>
    public TimeSpan? SinceGrant => _granted is { } at ? time.GetElapsedTime(at.Value) : null;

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
        using var over = new CancellationTokenSource(Lifetime, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, over.Token);
        try
        {
            _sequence++;
            if (await WriteAsync(snapshot, _sequence, limit.Token) is not null)
            {
                _granted = new(asked);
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
}
