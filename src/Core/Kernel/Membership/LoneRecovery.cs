using Grpc.Core;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using OnFail = Microkernel.V1.OnFail;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Restarts a failed service in place, with what depends on it, on one of two nodes that keeps its services without a
/// quorum. It never gives a claim up in between, so no other node can have started the service.
/// </summary>
internal sealed class LoneRecovery(
    IQuorum quorum, ILeaseHolder lease, PendingLeave leave, LocalResources local, ResourceWorkers workers,
    DriverRegistry drivers, NodeIdentity self, TimeProvider time) : Controller
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1), LongestPause = TimeSpan.FromMinutes(5);

    /// <summary>What this controller has begun to restart, whatever its record says by now.</summary>
    private readonly HashSet<string> _stopped = [];
    /// <summary>What a restarted core did not find. Its store may lag, so these may have moved away.</summary>
    private readonly HashSet<string> _missed = [];

    private readonly Dictionary<string, (int Count, TimeSpan NotBefore)> _attempts = [];
    private TimeSpan? _aloneSince;

    private bool KeepsServices => !quorum.HasQuorum && lease.Standing == TwoNodeState.Unarbitrated
        && leave.Snapshot is { Cluster.FencingEnabled: true } now
        && QuorumLossPolicy.TimeoutOf(now, self.Node, lease.Standing) == TimeSpan.MaxValue;

    public override void Watch(Triggers on) => on.Quorum();

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (quorum.HasQuorum)
        {
            _aloneSince = null;
            _stopped.Clear();
            _missed.Clear();
            _attempts.Clear();
            return null;
        }

        // An election or a quick takeover brings a leader that knows more.
        _aloneSince ??= time.Uptime();
        if (KeepsServices && time.Uptime() - _aloneSince >= snapshot.Cluster.Tolerance)
        {
            await AdoptAsync();
            await RecoverNextAsync(snapshot);
        }

        return PollInterval;
    }

    /// <summary>A core monitors only what it has probed, and no leader is there to ask for that.</summary>
    private async Task AdoptAsync()
    {
        var inherited = local.MaybeActive().Where(one => one.Record.Incarnation != self.Incarnation
            && one.Record is { State: RecordedState.Started, Pending: PendingOrder.Unspecified, MigratedTo: "" }
                or { Pending: PendingOrder.Start });
        foreach (var (instance, record) in inherited.TakeWhile(_ => KeepsServices))
        {
            if (drivers.ActiveFor(record.Agent) is null || !_missed.Add(instance))
            {
                continue;
            }

            await workers.ExecuteOwnAsync(
                new() { Resource = instance, Order = Order.Probe, Reason = "the core has restarted without a quorum" });
            if (local.Find(instance) is { State: RecordedState.Started })
            {
                _missed.Remove(instance);
            }
        }
    }

    private async Task RecoverNextAsync(ClusterSnapshot snapshot)
    {
        var active = local.MaybeActive();
        var down = active.Where(one => one.Record.State != RecordedState.Started).Select(one => one.Resource).ToList();
        var sequence = StopSequence.Sort(snapshot, active);
        var requirementsOf = StopSequence.Requirements(snapshot, sequence.Except(down));
        foreach (var failed in down.Where(IsDue).Where(one => !down.Exists(other => StandsOn(one, other))))
        {
            var (count, _) = _attempts.GetValueOrDefault(failed);
            _attempts[failed] = (count + 1, time.Uptime() + Waits.BackOff(PollInterval, count + 1, LongestPause));
            var affected = sequence.Where(one => one == failed || StandsOn(one, failed)).ToList();
            if (affected.TrueForAll(one => MayRestart(snapshot, one)))
            {
                await RestartAsync(affected);
                return;
            }
        }

        bool StandsOn(string one, string other) => requirementsOf(one).Contains(InstanceNames.ResourceOf(other));
    }

    private bool IsDue(string instance) => time.Uptime() >= _attempts.GetValueOrDefault(instance).NotBefore;

    /// <summary>Roles, notifications, changed definitions and other answers to a failure take a leader.</summary>
    private bool MayRestart(ClusterSnapshot snapshot, string instance)
    {
        if (snapshot.DeclarationOf(instance) is not { } declared || local.Find(instance) is not { } record)
        {
            return false;
        }

        var hasRun = record is { State: RecordedState.Started, MigratedTo: "" }
            or { State: RecordedState.Failed, LastFailure.Operation: "monitor" };
        var isWanted = snapshot.IsManagedOn(instance, self.Node) && !snapshot.IsDisabled(declared)
            && snapshot.FingerprintOf(declared) == Claims.FingerprintOf(record);
        var isPlain = snapshot.CloneOf(declared.Metadata.Name) is null or { Promotable: null, Notify: false }
            && declared.Resource.Operations.All(one =>
                one is { Operation: V1.Operation.Stop } or { OnFail: OnFail.Unspecified or OnFail.Restart });
        return (hasRun || _stopped.Contains(instance)) && isWanted && isPlain && !_missed.Contains(instance)
            && Claims.IsHeld(snapshot, new(self.Node, instance));
    }

    private async Task RestartAsync(List<string> lastFirst)
    {
        _stopped.UnionWith(lastFirst);
        var steps = lastFirst.Select(one => (one, Order.Stop))
            .Concat(Enumerable.Reverse(lastFirst).Select(one => (one, Order.Start)));
        try
        {
            foreach (var (instance, order) in steps)
            {
                if (!await workers.Of(instance).RunKeepingClaimAsync(order, quorum.Term, () => KeepsServices))
                {
                    return;
                }
            }
        }
        catch (RpcException)
        {
            // No driver has answered. The record says so, and the next attempt begins with a stop.
        }
    }
}
