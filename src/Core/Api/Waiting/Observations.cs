using Microkernel.Api.Planning;
using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Scheduling.Messages;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Api.Waiting;

/// <summary>Observes the cluster for all waits at once, and only while somebody waits.</summary>
internal sealed class Observations(
    KernelContext kernel, ClusterTracker tracker, LocalStatus local, StatusBuilder status, PlanQuery plans,
    TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    /// <summary>After a longer pause, the last observation says nothing about the time since.</summary>
    private static readonly TimeSpan GapMax = TimeSpan.FromSeconds(10);

    private Task<Observation>? _last;
    private long _began, _revision;
    private TimeSpan _took;

    /// <summary>Returns a recent observation that knows of a revision, if this node does.</summary>
    public Task<Observation> CurrentAsync(long revision) => kernel.InvokeAsync(() =>
        _last is not null && _revision >= Math.Min(revision, tracker.Current.Revision) && Rest > TimeSpan.Zero
            ? _last
            : Begin());

    /// <summary>Returns the observation that follows the present one.</summary>
    public Task<Observation> NextAsync(CancellationToken ct) => kernel.InvokeAsync(async () =>
    {
        var present = _last;
        await Task.Delay(Rest is { Ticks: > 0 } rest ? rest : TimeSpan.Zero, time, ct);
        return await (_last != present ? _last! : Begin());
    });

    /// <summary>The plan of a large cluster takes time, and the leader needs the processor for its own.</summary>
    private TimeSpan Rest =>
        _last is { IsCompleted: false } ? Interval : Interval + (2 * _took) - time.GetElapsedTime(_began);

    private Task<Observation> Begin()
    {
        var view = local.Read();
        var gap = time.GetElapsedTime(_began);
        var idle = gap < GapMax && _last is { IsCompletedSuccessfully: true } ? _last.Result.IdleFor : [];
        _began = time.GetTimestamp();
        _revision = view.Snapshot.Revision;
        return _last = ObserveAsync();

        async Task<Observation> ObserveAsync()
        {
            var observation = await kernel.OffloadAsync(() => Observe(view, idle, gap));
            _took = time.GetElapsedTime(_began);
            return observation;
        }
    }

    private Observation Observe(LocalView view, Dictionary<string, TimeSpan> idle, TimeSpan gap)
    {
        var plan = plans.TryPlan(view.Snapshot);
        var outlook = new Outlook(status.Build(view), plan is null ? new() : PlanMessages.Of(plan));
        return new Observation(view.Snapshot, outlook, plan)
        {
            IdleFor = outlook.Status.Resources
                .Where(one => one.Verdict.Availability == Availability.Down && !outlook.ActionsOf(one.Name).Any())
                .ToDictionary(one => one.Name, one => idle.GetValueOrDefault(one.Name, -gap) + gap),
        };
    }
}
