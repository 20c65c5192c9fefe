using Microkernel.Scheduling;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;

namespace Simulation.Cluster.Administration;

/// <summary>
/// A planner that returns any actions on any nodes, all at once. Nothing may be active twice even so.
/// </summary>
internal sealed class RandomPlanner(ClusterWorld world)
{
    /// <summary>For half of each period it only probes, since nobody begins to work by hand while agents run.</summary>
    private const int PeriodMs = 16_000;

    private readonly Random _random = world.HazardRandom;
    private long _nextMs;

    public Plan Plan(SchedulerInput input)
    {
        var sound = Scheduler.Plan(input);
        var names = input.Nodes.SelectMany(node => node.Resources).Select(seen => seen.Resource).ToList();
        var actions = sound.Actions
            .Where(action => action.Kind is ActionKind.Probe or ActionKind.Fence && _random.OneIn(2)).ToList();
        if (names.Count > 0 && world.NowMs >= _nextMs && world.NowMs % PeriodMs < PeriodMs / 2)
        {
            _nextMs = world.NowMs + _random.Next(400);
            var name =
                _random.OneIn(100) ? throw new InvalidOperationException("planted") : _random.Pick<string>(names);
            actions.AddRange(sound.Actions.Select(action => action with { After = [] }));
            actions.AddRange(Enumerable.Range(0, _random.Next(6)).Select(_ => Draw(input, name)));
        }
        return sound with
        {
            Actions = [.. actions.DistinctBy(action => (action.Kind, action.Node, action.Resource))],
            RecheckAt = input.Time.AddMilliseconds(300),
        };
    }

    private PlannedAction Draw(SchedulerInput input, string resource) => new()
    {
        Id = 0,
        Kind = _random.OneIn(3) ? ActionKind.Start : (ActionKind)_random.Next((int)ActionKind.Fence),
        Node = _random.Pick<NodeObservation>(input.Nodes).Name,
        Peer = _random.Pick<NodeObservation>(input.Nodes).Name,
        Resource = resource,
        Reason = "it is random",
    };
}
