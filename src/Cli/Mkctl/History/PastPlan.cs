using Microkernel.Cli.Failures;
using Microkernel.Scheduling;
using Microkernel.Scheduling.Messages;
using Microkernel.Scheduling.Observation;
using Microkernel.V1;

namespace Microkernel.Cli.History;

/// <summary>A plan of the past, which the scheduler of this program can make again.</summary>
internal sealed class PastPlan
{
    private readonly SchedulerInput _input;

    /// <summary>Takes a plan with its input.</summary>
    /// <exception cref="CommandFailure">A newer version recorded it.</exception>
    public PastPlan(HistoryRecord record)
    {
        Record = record;
        try
        {
            _input = PlanInputReader.Read(record.Plan.Input ?? throw new FormatException("its input is missing"));
        }
        catch (FormatException e)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"The plan cannot be made again: {e.Message}.",
                "Use the mkctl of the version that recorded it.");
        }
    }

    /// <summary>Gets the record.</summary>
    public HistoryRecord Record { get; }

    /// <summary>Makes the plan again.</summary>
    public GetPlanResponse Replay() => PlanMessages.Of(Scheduler.Plan(_input));

    /// <summary>Tells what decided where a resource, a group's members or a clone's instances were to run.</summary>
    /// <exception cref="CommandFailure">It was not declared then.</exception>
    public GetPlanResponse Explain(string name)
    {
        var plan = Replay();
        var members = Record.Plan.Input.Objects
            .FirstOrDefault(item => item.Group is not null && item.Metadata.Name == name)?.Group.Members;
        var parts = plan.Placements.Select(place => place.Resource)
            .Where(part => part.Split(':')[0] is var resource
                && (resource == name || members?.Contains(resource) == true)).ToList();
        if (parts.Count == 0)
        {
            throw new CommandFailure(ExitCodes.NotFound, $"No resource, group or clone {name} was declared then.");
        }

        plan.Explanations.Add(parts.Select(part => PlanMessages.Of(Scheduler.Explain(_input, part))));
        return plan;
    }

    /// <summary>Tells whether two plans do the same. Reloads are added by the core, not planned.</summary>
    public static bool DoTheSame(GetPlanResponse one, GetPlanResponse other) => Steps(one).SequenceEqual(Steps(other))
        && Places(one).SequenceEqual(Places(other));

    private static IEnumerable<string> Steps(GetPlanResponse plan) =>
        plan.Actions.Where(action => action.Operation != "reload")
            .Select(action => $"{action.Operation} {action.Resource} {action.Node} {action.Peer}")
            .Order(StringComparer.Ordinal);

    private static IEnumerable<string> Places(GetPlanResponse plan) =>
        plan.Placements.Select(place => $"{place.Resource} {place.Node} {place.Promoted}")
            .Order(StringComparer.Ordinal);
}
