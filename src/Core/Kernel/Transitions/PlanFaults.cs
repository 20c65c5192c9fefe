using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Kernel.Transitions;

/// <summary>Makes the leader's plans.</summary>
internal delegate Plan Planner(SchedulerInput input);

/// <summary>What is wrong with the leader's plans. It goes into the leader's report, so every node shows it.</summary>
internal sealed class PlanFaults : IReportSource
{
    private readonly Dictionary<ActionKey, string> _refused = [];
    private string _failure = "";

    public event Action? Changed;

    public void AddTo(NodeReport report)
    {
        report.PlannerFailure = _failure;
        foreach (var (action, reason) in _refused)
        {
            report.RefusedActions[InstanceNames.ResourceOf(action.Resource)] = $"{action} was refused: {reason}";
        }
    }

    /// <summary>Takes a new plan. A refusal ends when its action is no longer planned, or has begun.</summary>
    /// <param name="actions">What is planned.</param>
    /// <param name="failure">Why the planner failed; empty where it did not.</param>
    public void Planned(IEnumerable<PlannedAction> actions, string failure)
    {
        var hasChanged = _failure != failure;
        _failure = failure;
        var waiting = actions.Where(action => !action.UnderWay).Select(ActionKey.Of);
        foreach (var action in _refused.Count == 0 ? [] : _refused.Keys.Except(waiting))
        {
            hasChanged |= _refused.Remove(action);
        }
        if (hasChanged)
        {
            Changed?.Invoke();
        }
    }

    public void Refused(ActionKey action, string reason)
    {
        _refused[action] = reason;
        Changed?.Invoke();
    }
}
