using Microkernel.V1;

namespace Microkernel.Model.Goals;

/// <summary>What a status says about a goal. The server's wait begins with it.</summary>
public static class TargetState
{
    /// <summary>Compares a status with the state that a goal names.</summary>
    public static WaitResponse Read(WaitRequest goal, GetStatusResponse status)
    {
        var postponed = goal.Nodes?.Postponed(status) ?? goal.Storage?.Filling(status);
        var missing = WhyUnknown(goal, status) ?? postponed
            ?? goal.Resources?.Missing(status) ?? goal.Nodes?.Missing(status) ?? goal.Storage?.Missing(status);
        var lengthy = postponed ?? Migrations(status);
        return new WaitResponse
        {
            InTargetState = missing is null,
            Missing = missing ?? "",
            Unlimited = lengthy is not null,
            Activity = lengthy ?? "",
            Done = status.Transition?.Done ?? 0,
            Total = status.Transition?.Total ?? 0,
            Revision = goal.Revision,
        };
    }

    /// <summary>Ends an answer once all that could be missing has been looked for.</summary>
    public static WaitResponse Conclude(WaitResponse answer, WaitRequest goal, GetStatusResponse status)
    {
        if (answer.Missing.Length == 0)
        {
            answer.Missing = answer.Risk = goal.Nodes?.Risk(status) ?? "";
            answer.Reached = answer.Risk.Length == 0;
        }

        return answer;
    }

    /// <summary>Answers from the status alone, which cannot tell whose actions are under way.</summary>
    public static WaitResponse WithoutPlan(WaitRequest goal, GetStatusResponse status)
    {
        var answer = Read(goal, status);
        if (answer.InTargetState && status.Transition is not null)
        {
            answer.Missing = "other resources move";
        }

        return Conclude(answer, goal, status);
    }

    /// <summary>A host can be shut down without a quorum.</summary>
    private static string? WhyUnknown(WaitRequest goal, GetStatusResponse status) =>
        goal.Nodes?.Target == NodeTarget.Offline ? null
        : !status.Quorate ? $"{status.Node} has no quorum"
        : status.Revision < goal.Revision ? $"{status.Node} does not know of the change yet"
        : null;

    private static string? Migrations(GetStatusResponse status)
    {
        var migrations = status.Resources.SelectMany(resource => resource.Instances)
            .Where(one => one is { State: RunState.Migrating, Progress: not null })
            .Select(one => $"{one.Name}: {one.Progress.Percent}% {one.Progress.Activity}");
        return string.Join("; ", migrations) is [_, ..] text ? text : null;
    }
}
