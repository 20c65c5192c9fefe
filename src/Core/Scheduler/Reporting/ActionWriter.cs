using System.Runtime.InteropServices;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.State;
using Microkernel.Scheduling.Transitions;

namespace Microkernel.Scheduling.Reporting;

/// <summary>Writes a transition as numbered actions, and adds a notice for each that is held up.</summary>
internal sealed class ActionWriter(ClusterState state, Transition transition, List<Notice> notices)
{
    private readonly List<PlannedAction> _actions = new(
        transition.Steps.Count + transition.Probed.Sum(change => change.Probes.Count));

    /// <summary>The numbers of the probes, by node and instance.</summary>
    private readonly int[]?[] _probeIds = new int[state.Nodes.Length][];

    private readonly List<int> _after = [];

    /// <summary>Returns the fencings, then the probes node by node, then all else.</summary>
    public List<PlannedAction> Write()
    {
        foreach (var step in transition.Steps.Take(state.Fenced.Count))
        {
            Add(step);
        }

        foreach (var node in state.Reachable)
        {
            AddProbes(state.Nodes[node]);
        }

        foreach (var step in transition.Steps.Skip(state.Fenced.Count))
        {
            Add(step);
        }

        return _actions;
    }

    private void AddProbes(Node node)
    {
        var reason = node.Because(ReasonKind.NotKnown).ToString();
        foreach (var change in transition.Probed)
        {
            if (!change.Probes.Has(node.Index))
            {
                continue;
            }

            var instance = change.Instance;
            var id = _actions.Count + 1;
            _probeIds[node.Index] ??= new int[state.Instances.Count];
            _probeIds[node.Index]![instance.Index] = id;
            var isUnderWay = instance.RecordedOn.Has(node.Index) && instance.On(node.Index).Pending == ActionKind.Probe;
            var heldBy = isUnderWay ? null : transition.HoldOn(ActionKind.Probe, node.Name, instance.Name);
            if (heldBy is not null)
            {
                notices.Add(Notices.HeldUp(ActionKind.Probe, instance.Name, node.Name, heldBy));
            }

            _actions.Add(new PlannedAction
            {
                Id = id,
                Kind = ActionKind.Probe,
                Node = node.Name,
                Resource = instance.Name,
                UnderWay = isUnderWay,
                HeldBy = heldBy?.ToString(),
                Priority = instance.Declared.Priority,
                Reason = reason,
            });
        }
    }

    private void Add(Step step)
    {
        var node = state.Nodes[step.Node].Name;
        var resource = step.Instance?.Name ?? "";
        if ((step.Obstacle ?? step.HeldBy) is { } why
            && (step is { Obstacle: not null } or { Waits: null, Probes: null }
                || why.Kind == ReasonKind.NodeNotUnfenced))
        {
            notices.Add(Notices.HeldUp(step.Kind, resource, node, why));
        }

        if (step.Obstacle is not null)
        {
            return;
        }

        step.Id = _actions.Count + 1;
        _actions.Add(new PlannedAction
        {
            Id = step.Id,
            Kind = step.Kind,
            Node = node,
            Resource = resource,
            Peer = step.Peer < 0 ? "" : state.Nodes[step.Peer].Name,
            After = After(step),
            UnderWay = step.IsUnderWay,
            HeldBy = step.HeldBy?.ToString(),
            Priority = step.Instance?.Declared.Priority ?? 0,
            Reason = step.Reason.ToString(),
        });
    }

    /// <summary>
    /// Returns the numbers of the planned actions that a step waits for, each once, the lowest first.
    /// </summary>
    private int[] After(Step step)
    {
        _after.Clear();
        foreach (var (instance, nodes) in CollectionsMarshal.AsSpan(step.Probes))
        {
            foreach (var node in nodes)
            {
                _after.Add(_probeIds[node]![instance.Index]);
            }
        }

        foreach (var (before, strength) in CollectionsMarshal.AsSpan(step.Waits))
        {
            Invariant.Holds(
                before.Id > 0 || strength == DependencyStrength.Optional, "an action follows all that it requires");
            if (before.Id > 0)
            {
                _after.Add(before.Id);
            }
        }

        _after.Sort();
        var count = 0;
        for (var i = 0; i < _after.Count; i++)
        {
            if (count == 0 || _after[i] != _after[count - 1])
            {
                _after[count++] = _after[i];
            }
        }

        return CollectionsMarshal.AsSpan(_after)[..count].ToArray();
    }
}
