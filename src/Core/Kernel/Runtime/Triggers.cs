using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Runtime;

/// <summary>What wakes one controller. The subscriptions end with the controller.</summary>
internal sealed class Triggers(
    Controller controller, ClusterTracker tracker, IQuorum quorum, InternalErrors errors, CancellationToken lifetime)
{
    /// <summary>The token that each pass gets, for work that may begin before the first.</summary>
    public CancellationToken Lifetime => lifetime;

    /// <summary>Any change of the store.</summary>
    public Triggers Store() => While(_ => true);

    /// <summary>A change of a part of the snapshot. A collection that has not changed is the same object.</summary>
    public Triggers Change<T>(Func<ClusterSnapshot, T> part) =>
        When((before, after) => !EqualityComparer<T>.Default.Equals(part(before), part(after)));

    /// <summary>Each change of the store before or after which a condition holds.</summary>
    public Triggers While(Func<ClusterSnapshot, bool> holds) => When((before, after) => holds(after) || holds(before));

    /// <summary>A change of the quorum, the leader or the voters.</summary>
    public Triggers Quorum() => Event(wake => quorum.Changed += wake, wake => quorum.Changed -= wake);

    /// <summary>This node begins or ceases to lead, whether or not it can write to the store.</summary>
    public Triggers Leadership()
    {
        var led = quorum.IsLeader;
        return Event(_ => quorum.Changed += OnChanged, _ => quorum.Changed -= OnChanged);

        void OnChanged()
        {
            if (led != quorum.IsLeader)
            {
                led = !led;
                controller.Wake();
            }
        }
    }

    /// <summary>An event of something that outlives the controller.</summary>
    public Triggers Event(Action<Action> subscribe, Action<Action> unsubscribe)
    {
        subscribe(controller.Wake);
        lifetime.Register(() => unsubscribe(controller.Wake));
        return this;
    }

    private Triggers When(Func<ClusterSnapshot, ClusterSnapshot, bool> matters)
    {
        tracker.Replaced += OnReplaced;
        lifetime.Register(() => tracker.Replaced -= OnReplaced);
        return this;

        void OnReplaced(ClusterSnapshot before, ClusterSnapshot after)
        {
            try
            {
                if (!matters(before, after))
                {
                    return;
                }
            }
            catch (Exception e)
            {
                errors.Report(controller.GetType().Name, e);
            }

            controller.Wake();
        }
    }
}
