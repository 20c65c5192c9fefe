using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>
/// What a node that does not lead knows of the transition: the actions that nodes have recorded as begun.
/// </summary>
internal static class RecordedTransition
{
    /// <summary>Returns null when no node that is online has an action under way.</summary>
    public static TransitionStatus? Of(ClusterSnapshot snapshot)
    {
        var running = new List<string>();
        foreach (var (at, record) in snapshot.Resources.Notable)
        {
            var member = snapshot.Members.GetValueOrDefault(at.Node)?.State;
            if (InstanceStatuses.RecordedAction(record, member) is { } action
                && !StaleRecordFilter.IsOfEarlierBoot(snapshot, at.Node, record))
            {
                running.Add(new ActionKey(action, at.Node, at.Resource).ToString());
            }
        }

        running.Sort(StringComparer.Ordinal);
        return running.Count == 0 ? null : new TransitionStatus { Total = (uint)running.Count, Running = { running } };
    }
}
