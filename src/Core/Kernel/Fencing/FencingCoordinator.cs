using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Scheduling;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// The one routine that fences, for a leader and for one of two voters. Only when all devices of one level have
/// verified a node off is it recorded as offline. Until then nobody else judges or fences the node.
/// </summary>
internal sealed class FencingCoordinator(
    ClusterTracker tracker, FencingLevels levels, InFlightFencing pending, FencingRecorder recorder, NodeIdentity self,
    SwitchingTimes times, LateRequests late, PowerInquiry inquiry, EventRecorder events, TimeProvider time)
{
    private const string Back = "it answers again";

    private readonly HashSet<string> _underWay = [];

    /// <summary>Whether the fencing of a node is under way, this leader's or a slow one of an earlier leader.</summary>
    public bool IsUnderWay(string node) => IsBeingFenced(node) || (pending.MayHit(node) && !IsMember(node));

    /// <summary>Whether this node is fencing a node now, so that another fence action would do nothing.</summary>
    public bool IsBeingFenced(string node) => _underWay.Contains(node);

    /// <summary>Whether that is so, or a request of an expired decision may yet land.</summary>
    public bool MayLosePower(string node) =>
        IsBeingFenced(node) || late.HasOwnFor(node) || LateRequests.MayHit(tracker.Current, node);

    /// <summary>Fences a node and records the result. Returns what went wrong; null when it is proven off.</summary>
    public async Task<string?> FenceAsync(FencingRequest request, CancellationToken ct)
    {
        KernelContext.AssertCurrent();
        Invariant.Holds(request.Node != self.Node, "no node fences itself");
        if (!_underWay.Add(request.Node))
        {
            return "it is being fenced already";
        }

        try
        {
            var snapshot = tracker.Current;
            request.Decision?.HasLeftARequest = pending.MayHit(request.Node);
            var bound = FencingTimeouts.Bound(
                snapshot, FencingLevels.Of(snapshot, request.Node).Select(level => level.FencingLevel));
            if (request.TakeOver is null
                && !await pending.BeginAsync(request.Node, request.Reason, bound, request.Authority, ct))
            {
                return "this node no longer leads";
            }

            events.Record(MembershipEvents.FencingStarted(request.Node, request.Reason));
            return request.IsWanted?.Invoke() == false ? Back : await RunLevelsAsync(snapshot, request, ct);
        }
        finally
        {
            _underWay.Remove(request.Node);
        }
    }

    /// <summary>Records a lost node as off if its devices say so. It switches nothing.</summary>
    public async Task AcceptOffAsync(FencingRequest request, CancellationToken ct)
    {
        var began = time.GetTimestamp();
        if (await inquiry.FindProofAsync(tracker.Current, request.Node, ct) is not { } level
            || request.IsWanted?.Invoke() == false || !_underWay.Add(request.Node))
        {
            return;
        }

        try
        {
            var devices = FencingLevels.DevicesOf(level);
            events.Record(MembershipEvents.Left(request.Node, $"{devices} reports it off during its maintenance"));
            await (request.TakeOver?.Invoke(devices) ?? Task.CompletedTask);
            await recorder.RecordProofAsync(
                request with { OnlyAsks = true }, level, time.GetElapsedTime(began).ToDuration(), switching: null, ct);
        }
        finally
        {
            _underWay.Remove(request.Node);
        }
    }

    /// <summary>Takes over on an operator's confirmation that a node is off; nobody fences it meanwhile.</summary>
    public async Task ConfirmToTakeOverAsync(string node, Func<Task> takeOver)
    {
        KernelContext.AssertCurrent();
        var isHeld = _underWay.Add(node);
        try
        {
            await takeOver();
            await recorder.RecordConfirmationAsync(node, "an operator had this node continue alone");
        }
        finally
        {
            if (isHeld)
            {
                _underWay.Remove(node);
            }
        }
    }

    /// <summary>A core that was admitted must be judged like any other, or its loss would go unnoticed.</summary>
    private bool IsMember(string node) =>
        tracker.Current.Members.GetValueOrDefault(node) is { State: Node.V1.MemberState.Online } member
        && tracker.Current.Reports.GetValueOrDefault(node)?.Incarnation == member.Incarnation;

    private async Task<string?> RunLevelsAsync(ClusterSnapshot snapshot, FencingRequest request, CancellationToken ct)
    {
        var node = request.Node;
        var began = time.GetTimestamp();
        var record = recorder.NewRecord(node, request.Reason);
        record.Requested = snapshot.FenceRequests.ContainsKey(node);
        var isBooting = PowerOnPolicy.MayBeBooting(snapshot, node) && !record.Requested && !request.IsOfPerson
            && await inquiry.IsOnAsync(snapshot, node, ct);
        var followsOwnRequest = late.HasOwnFor(node);
        var shots = new List<FenceShot>();
        var isOver = false;
        Func<bool>? isWanted = request.IsWanted is null ? null : () => !isOver && request.IsWanted();
        var power = request.UsesPower
            ? levels.TakePowerAsync(snapshot, request with { IsWanted = isWanted }, shots, ct)
            : Task.FromResult<Object?>(null);
        try
        {
            var hasOutlasted = await OutlastAsync(request, power, ct);
            isOver = hasOutlasted;
            var level = hasOutlasted ? ArbiterPolicy.LevelOf(snapshot, node, BuiltInDevices.Arbiter) : await power;
            var switching = times.End(node);
            record.Took = Waits.Longest(time.GetElapsedTime(began), switching ?? TimeSpan.Zero).ToDuration();
            record.VerifiedOff = level is not null;
            record.Shots.Add(power.IsCompleted ? shots : []);
            var wasOn = switching is not null || followsOwnRequest;
            record.FoundOff = !wasOn && record.Shots is [{ FoundOff: true }, ..];
            if (level is null)
            {
                NoteLateRequest(request);
                record.Withdrawn = request.Decision is { HasExpired: true };
                var problem = ProblemOf(snapshot, record);
                await recorder.RecordFailureAsync(request, record, problem, ct);
                return problem;
            }

            // Told before it is written: what the record sets going must not appear to come first.
            var devices = FencingLevels.DevicesOf(level);
            var waited = (request.Decision as FencingTurn)?.Waited ?? TimeSpan.Zero;
            events.Record(MembershipEvents.FencingSucceeded(record, devices, waited));
            if (hasOutlasted)
            {
                record.Shots.Add(WatchdogWait(level, record.Took));
                await power.Ended();
                NoteLateRequest(request);
            }
            else if (request.TakeOver is { } takeOver)
            {
                await takeOver(devices);
            }

            await recorder.RecordProofAsync(request, level, record.Took, hasOutlasted ? null : switching, ct);
            if (PowerOnPolicy.IsDue(snapshot, request, level.FencingLevel, isBooting, wasOn))
            {
                await levels.GivePowerAsync(snapshot, node, level, request.Authority, record.Shots, ct);
                await recorder.RecordPowerOnAsync(record, level, ct);
            }

            await recorder.RecordEndAsync(record, ct);
            return null;
        }
        finally
        {
            // A board that gets its power back may yet do what it was asked: the node is not let in before that.
            isOver = true;
            await power.Ended();
        }
    }

    private void NoteLateRequest(FencingRequest request)
    {
        if (request.Decision is { HasLeftARequest: true })
        {
            late.Add(tracker.Current, request.Node);
        }
    }

    /// <summary>
    /// A board without power takes minutes to fail, so the wait for the watchdog runs beside it. The first proof
    /// counts.
    /// </summary>
    private static async Task<bool> OutlastAsync(
        FencingRequest request, Task<Object?> power, CancellationToken ct)
    {
        if (request.OutlastWatchdog is not { } outlast)
        {
            return false;
        }

        using var needless = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var waiting = outlast(needless.Token);
        if (await Task.WhenAny(waiting, power) == power && power is { IsCompletedSuccessfully: true, Result: not null })
        {
            needless.Cancel();
        }

        return await waiting;
    }

    private FenceShot WatchdogWait(Object level, Duration took) => new()
    {
        Level = level.FencingLevel.Level,
        Device = FencingLevels.DevicesOf(level),
        By = self.Node,
        Action = "off",
        Succeeded = true,
        Took = took,
    };

    /// <summary>What each device said last.</summary>
    private static string ProblemOf(ClusterSnapshot snapshot, FencingRecord record) =>
        FencingLevels.Of(snapshot, record.Node).Count == 0
            ? $"no FencingLevel is declared for {record.Node}"
            : string.Join("; ", record.Shots.Where(shot => !shot.Succeeded).GroupBy(shot => shot.Device)
                .Select(shots => $"{shots.Key}: {shots.Last().Reason}").DefaultIfEmpty(Back));
}
