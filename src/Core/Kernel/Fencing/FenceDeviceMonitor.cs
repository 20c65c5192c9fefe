using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// On the leader, starts each <see cref="DeviceCheck"/> that is due and records the state of each device, so that a
/// broken one is noticed before it is needed.
/// </summary>
internal sealed class FenceDeviceMonitor(
    DeviceCheck check, DeviceCheckRecorder recorder, FenceDeviceClient devices, IQuorum quorum, LeaderWriter writer,
    IFailover failover, KernelContext context, TimeProvider time)
    : Controller(minInterval: TimeSpan.FromSeconds(1))
{
    /// <summary>How long checks leave the processor to a failover.</summary>
    private static readonly TimeSpan YieldMax = TimeSpan.FromSeconds(30);

    /// <summary>The longest wait, since the clock may be set or a driver may stop meanwhile.</summary>
    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(1);

    private readonly Dictionary<(string, V1.FencingStep), CheckTarget> _running = [];
    private readonly Dictionary<string, List<AskDeviceResponse>> _recorded = [];
    private bool _hasBegun;
    private TimeSpan? _failoverBegan;

    public override TimeSpan RetryInterval => TimeSpan.FromSeconds(1);

    public override void Watch(Triggers on) => on.Change(now => (now.Members, now.Objects, now.AgentTraits))
        .Event(wake => check.Checked += wake, wake => check.Checked -= wake);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var targets = CheckTarget.All(snapshot);
        if (!_hasBegun)
        {
            _hasBegun = true;
            check.Schedule.Restart(targets);
        }

        _failoverBegan = failover.MayBeUnderWay(snapshot) ? _failoverBegan ?? time.Uptime() : null;
        var yields = time.Uptime() - _failoverBegan < YieldMax;
        await ForgetAllButAsync(snapshot, targets, ct);
        foreach (var outdated in _running.Values.Where(one => one.IsChangedIn(snapshot)).ToList())
        {
            // A corrected device does not wait for the timeout of its wrong address.
            (await devices.Sessions.ClaimAsync(outdated.Address)).Dispose();
        }

        // The targets that answer go first, so that those that fail cannot use up the logins of their address.
        foreach (var target in targets
            .Where(one => !yields && UntilDue(one).Ticks <= 0 && !_running.ContainsKey(one.Key))
            .OrderBy(one => Last(one) is { Works: false }))
        {
            context.Spawn(RunAsync(target, ct));
        }

        foreach (var device in targets.GroupBy(one => one.Device))
        {
            await RecordAsync(snapshot, device, ct);
        }

        var builtIn = snapshot.OfKind(Kind.FenceDevice)
            .Where(one => BuiltInDevices.Has(one.FenceDevice.Agent)).ToList();
        foreach (var device in builtIn.Where(one => devices.IsAvailable && UntilDue(snapshot, one).Ticks <= 0))
        {
            await CheckBuiltInAsync(snapshot, device.Name(), ct);
        }

        return yields ? RetryInterval : targets.Where(one => !_running.ContainsKey(one.Key)).Select(UntilDue)
            .Concat(builtIn.Select(one => UntilDue(snapshot, one))).Append(WaitMax).Min();
    }

    private AskDeviceResponse? Last(CheckTarget target) => check.Schedule.Last(target, check.AskerOf(target));

    private TimeSpan UntilDue(CheckTarget target) => check.Schedule.UntilDue(target, check.AskerOf(target));

    private TimeSpan UntilDue(ClusterSnapshot snapshot, V1.Object builtIn) =>
        snapshot.DeviceChecks.TryGetValue(builtIn.Name(), out var last)
            && time.GetUtcNow() - last.Time.ToDateTimeOffset() is { Ticks: >= 0 } age
            ? EffectiveFenceDevice.Of(builtIn.FenceDevice).MonitorInterval - age
            : TimeSpan.Zero;

    private async Task RunAsync(CheckTarget target, CancellationToken ct)
    {
        _running.Add(target.Key, target);
        try
        {
            await check.GetAsync(target, check.AskerOf(target), mayReuse: true, ct);
        }
        finally
        {
            _running.Remove(target.Key);
            Wake();
        }
    }

    /// <summary>A device fails as soon as one of its targets does, and works again when all have answered.</summary>
    private async Task RecordAsync(
        ClusterSnapshot snapshot, IGrouping<string, CheckTarget> device, CancellationToken ct)
    {
        // A host asks about itself only while no other can, and it does not need to reach its own BMC.
        var results = device.Where(one => check.AskerOf(one) != one.Node || snapshot.Members.Count == 1
            || Last(one) is not { FailedLogins: > 0 }).Select(Last).ToList();
        var known = results.OfType<AskDeviceResponse>().ToList();
        var failure = known.Find(one => !one.Works);
        var wasFailing = snapshot.DeviceChecks.GetValueOrDefault(device.Key) is { Reason.Length: > 0 };
        // A device of many nodes is recorded once for each round.
        var isNew = failure is null && wasFailing
            ? !results.Contains(null)
            : !_recorded.GetValueOrDefault(device.Key, [])
                .Intersect(failure is null ? known : [failure], ReferenceEqualityComparer.Instance).Any();
        if (known.Count == 0 || !isNew)
        {
            return;
        }

        await recorder.RecordDeviceAsync(writer, device.Key, failure ?? known.MaxBy(one => one.Took.ToTimeSpan())!, ct);
        _recorded[device.Key] = failure is null ? known : [failure];
    }

    private async Task CheckBuiltInAsync(ClusterSnapshot snapshot, string device, CancellationToken ct)
    {
        // Two nodes check their arbiter themselves, and its failure has a problem of its own: here it is only noted
        // when it answers.
        var isArbiter = quorum.Pair is not null && ArbiterPolicy.DeviceOf(snapshot)?.Name() == device;
        var reason = isArbiter ? null : WatchdogFence.Check(snapshot, device);
        if (reason is not null || snapshot.Reports.Values.Any(report => report.Arbiter is { Token: not 0 }))
        {
            var result = new AskDeviceResponse { Works = reason is null or "", Reason = reason ?? "", Took = new() };
            await recorder.RecordDeviceAsync(writer, device, result, ct);
        }
    }

    private async Task ForgetAllButAsync(ClusterSnapshot snapshot, List<CheckTarget> targets, CancellationToken ct)
    {
        check.Schedule.ForgetAllBut(targets);
        _recorded.Keys.Except(targets.Select(one => one.Device)).ToList().ForEach(key => _recorded.Remove(key));
        var declared =
            from node in snapshot.OfKind(Kind.Node).Select(one => one.Name())
            from step in FencingLevels.StepsOf(snapshot, node)
            select FenceTrust.RecordKeyOf(snapshot, node, step);
        var deletions = new Transaction();
        deletions.Add(snapshot.FenceTargets.Keys.Except(declared).Select(Tables.FenceTargets.Delete)
            .Concat(snapshot.FencingWorked.Keys.Except(snapshot.Members.Keys).Select(Tables.FencingWorked.Delete))
            .Take(Transaction.BatchMax));
        if (deletions.Writes.Count > 0)
        {
            await writer.CommitAndWaitAsync(deletions, ct);
        }
    }
}
