using System.Collections.Immutable;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Kernel.Transitions;

/// <summary>Publishes the leader's current transition for the status; empty on a node that does not lead.</summary>
/// <remarks>Any thread may read it: each change replaces a value.</remarks>
internal sealed class TransitionPublisher(TimeProvider time) : IFailover
{
    private ImmutableDictionary<ActionKey, string> _underWay = [];
    private TransitionStatus? _transition;

    /// <summary>The transition under way; null when there is none.</summary>
    public TransitionStatus? Current => _transition is { } transition
        ? new(transition) { Running = { _underWay.Keys.Select(key => key.ToString()).Order(StringComparer.Ordinal) } }
        : null;

    /// <summary>Actions that have not ended.</summary>
    public IReadOnlySet<ActionKey> UnderWayKeys => _underWay.Keys.ToHashSet();

    /// <summary>What is under way with instances, apart from probes; by their resource.</summary>
    public ILookup<string, (ResourceOnNode At, (ActionKind Kind, string Reason) Action)> UnderWay => _underWay
        .Where(pair => pair.Key.Kind is not (ActionKind.Probe or ActionKind.Fence))
        .Select(pair => (At: new ResourceOnNode(pair.Key.Node, pair.Key.Resource), (pair.Key.Kind, pair.Value)))
        .DistinctBy(one => one.At).ToLookup(one => InstanceNames.ResourceOf(one.At.Resource));

    public bool IsAnythingUnderWay => !_underWay.IsEmpty;

    /// <summary>The last plan; null before the first of a term.</summary>
    public Plan? Plan { get; private set; }

    /// <summary>What could not be dispatched when the last plan was made.</summary>
    public IReadOnlyList<Hold> Holds { get; private set; } = [];

    public bool MayBeUnderWay(ClusterSnapshot snapshot) =>
        snapshot.Members.Count > 1 && (Plan is not { } plan
            || (snapshot.Members.Values.Any(member => member.State == Node.V1.MemberState.Offline)
                && plan.Actions.Any(action => action.Kind is ActionKind.Start or ActionKind.Promote)));

    public void Planned(Plan plan, IReadOnlyList<Hold> holds)
    {
        Holds = holds;
        Plan = plan;
        if (plan.Actions.Count == 0)
        {
            _transition = null;
            return;
        }
        var before = _transition
            ?? new TransitionStatus { Since = time.GetUtcNow().ToTimestamp(), Id = (ulong)time.GetTimestamp() };
        _transition = new(before) { Total = before.Done + (uint)plan.Actions.Count };
    }

    public void Began(ActionKey key, string reason) => _underWay = _underWay.SetItem(key, reason);

    /// <summary>An action ended; one that did not succeed is planned again and is not done.</summary>
    public void Ended(ActionKey key, bool succeeded)
    {
        _underWay = _underWay.Remove(key);
        if (_transition is not null && succeeded)
        {
            _transition = new(_transition) { Done = _transition.Done + 1 };
        }
    }

    /// <summary>This node leads no more.</summary>
    public void Clear()
    {
        _underWay = [];
        Plan = null;
        Holds = [];
        _transition = null;
    }
}
