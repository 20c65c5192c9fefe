using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.State;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Kernel.Transitions;

/// <summary>Publishes the leader's current transition for the status; empty on a node that does not lead.</summary>
internal sealed class TransitionPublisher(TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<ActionKey, string> _underWay = [];
    private IReadOnlyDictionary<string, string> _heldUp = BlockedResources.None;
    private TransitionStatus? _transition;

    /// <summary>The transition under way; null when there is none.</summary>
    public TransitionStatus? Current
    {
        get
        {
            lock (_lock)
            {
                return _transition is null
                    ? null
                    : new(_transition) { Running = { _underWay.Keys.Select(key => key.ToString()) } };
            }
        }
    }

    /// <summary>Actions that have not ended.</summary>
    public IReadOnlySet<ActionKey> UnderWayKeys
    {
        get
        {
            lock (_lock)
            {
                return _underWay.Keys.ToHashSet();
            }
        }
    }

    /// <summary>What is under way with a resource's instances, looks aside; by node and instance.</summary>
    public IReadOnlyDictionary<ResourceOnNode, (ActionKind Kind, string Reason)> UnderWay(string resource)
    {
        lock (_lock)
        {
            return _underWay.Where(pair => pair.Key.Kind is not (ActionKind.Probe or ActionKind.Fence) &&
                    InstanceNames.ResourceOf(pair.Key.Resource) == resource)
                .GroupBy(pair => new ResourceOnNode(pair.Key.Node, pair.Key.Resource))
                .ToDictionary(group => group.Key, group => (group.First().Key.Kind, group.First().Value));
        }
    }

    /// <summary>Why resources are held up, by name.</summary>
    public IReadOnlyDictionary<string, string> HeldUpResources
    {
        get
        {
            lock (_lock)
            {
                return _heldUp;
            }
        }
    }

    /// <summary>What could not be dispatched when the last plan was made.</summary>
    public IReadOnlyList<Hold> Holds { get; private set; } = [];

    public void Planned(Plan plan, IReadOnlyList<Hold> holds)
    {
        lock (_lock)
        {
            Holds = holds;
            _heldUp = BlockedResources.By(plan);
            if (plan.Actions.Count == 0)
            {
                _transition = null;
                return;
            }
            _transition ??=
                new TransitionStatus { Since = time.GetUtcNow().ToTimestamp(), Id = (ulong)time.GetTimestamp() };
            _transition.Total = _transition.Done + (uint)plan.Actions.Count;
        }
    }

    public void Began(ActionKey key, string reason)
    {
        lock (_lock)
        {
            _underWay[key] = reason;
        }
    }

    /// <summary>An action ended; one that did not succeed is planned again and is not done.</summary>
    public void Ended(ActionKey key, bool succeeded)
    {
        lock (_lock)
        {
            _underWay.Remove(key);
            if (_transition is not null && succeeded)
            {
                _transition.Done++;
            }
        }
    }

    /// <summary>This node leads no more.</summary>
    public void Clear()
    {
        lock (_lock)
        {
            _underWay.Clear();
            (_heldUp, Holds) = (BlockedResources.None, []);
            _transition = null;
        }
    }
}
