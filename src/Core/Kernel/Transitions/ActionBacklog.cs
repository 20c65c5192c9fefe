using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// The ready actions of a plan that their nodes had no room for. They are dispatched without another plan for as long
/// as nothing happens but what this plan expects.
/// </summary>
internal sealed class ActionBacklog
{
    /// <summary>Planning takes long from so many actions on, so the times below grow with them.</summary>
    private const int LargePlan = 5000;

    /// <summary>How long starts wait for the probes of other resources.</summary>
    private static readonly TimeSpan ProbingMax = TimeSpan.FromSeconds(2);

    /// <summary>The status and the notifications of clones follow the plan too.</summary>
    private static readonly TimeSpan AgeMax = TimeSpan.FromSeconds(5);

    private readonly Dictionary<ResourceOnNode, ActionKind> _sent = [];
    private readonly HashSet<ActionKey> _awaited;
    private readonly Dictionary<string, List<PlannedAction>> _waiting;
    private readonly HashSet<string> _relieved = [];
    private readonly int _size;
    private readonly TimeProvider _time;
    private readonly long _planned;
    private ClusterSnapshot _verified;
    private TimeSpan _lifetime = AgeMax;

    public ActionBacklog(
        Plan plan, ClusterSnapshot snapshot, IEnumerable<PlannedAction> waiting, IEnumerable<ActionKey> sent,
        TimeProvider time)
    {
        _verified = snapshot;
        _waiting = waiting.GroupBy(action => action.Node).ToDictionary(all => all.Key, all => all.ToList());
        _size = 1 + (plan.Actions.Count / LargePlan);
        _time = time;
        _planned = time.GetTimestamp();
        var predecessors = plan.Actions.SelectMany(action => action.After).ToHashSet();
        _awaited = [.. plan.Actions.Where(action => predecessors.Contains(action.Id)).Select(ActionKey.Of)];
        Sent([.. sent]);
    }

    /// <summary>Whether a new plan may have more to do.</summary>
    public bool NeedsPlan => _time.GetElapsedTime(_planned) >= _size * _lifetime;

    /// <summary>The actions that may have found room since the last call.</summary>
    public List<PlannedAction> TakeCandidates()
    {
        var candidates = _waiting.Where(onNode => _verified.Cluster.BatchLimit > 0 || _relieved.Contains(onNode.Key))
            .SelectMany(onNode => onNode.Value).ToList();
        _relieved.Clear();
        return candidates;
    }

    public void Sent(HashSet<ActionKey> actions)
    {
        foreach (var node in actions.Select(action => action.Node).Distinct())
        {
            _waiting.GetValueOrDefault(node)?.RemoveAll(action => actions.Contains(ActionKey.Of(action)));
        }

        foreach (var action in actions)
        {
            _sent[new(action.Node, action.Resource)] = action.Kind;
        }
    }

    public void Ended(ActionKey action)
    {
        _relieved.Add(action.Node);
        var lifetime = action.Kind == ActionKind.Probe ? ProbingMax : TimeSpan.Zero;
        if (_awaited.Contains(action) && lifetime < _lifetime)
        {
            _lifetime = lifetime;
        }
    }

    /// <summary>Takes the store as it is now. Returns false if anything has happened that was not planned.</summary>
    public bool Follow(ClusterSnapshot now)
    {
        var isAsPlanned = now.DiffersOnlyInRecordsFrom(_verified)
            && now.Resources.ChangedSince(_verified.Resources).All(at =>
                _sent.TryGetValue(at, out var action) && IsExpected(action, now.Resources.GetValueOrDefault(at)));
        _verified = now;
        return isAsPlanned;
    }

    /// <summary>Failures and the needs that an agent reports can change any placement.</summary>
    private static bool IsExpected(ActionKind action, ResourceRecord? record) =>
        record is { LastFailure: null, Utilization.Count: 0 } && (action, record.Pending, record.State) switch
        {
            (ActionKind.Start, PendingOrder.Start, _) or (ActionKind.Stop, PendingOrder.Stop, _) => true,
            (ActionKind.Start, PendingOrder.Unspecified, RecordedState.Started) => true,
            (ActionKind.Stop or ActionKind.Probe, PendingOrder.Unspecified, RecordedState.Stopped) => true,
            _ => false,
        };
}
