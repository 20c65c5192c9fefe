using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Goals;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows.Volumes;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary>Pools are on both hosts, volumes have two complete copies of their size, and their users run.</summary>
internal sealed class ReadyGoal(string doing, IReadOnlyList<V1.Object> resources) : Goal(doing)
{
    public static GoalTracker Track(CommandSession session, string doing, IEnumerable<V1.Object> objects, bool waits)
    {
        var resources = objects.Where(o => o.Resource is not null).ToList();
        var goal = new ReadyGoal(doing, resources)
        {
            Undo = "",
            // Copying may take hours, which do not count against the default time limit.
            Postponed = status => ProgressOf(status, resources),
        };
        return new GoalTracker(session, goal) { Waits = waits };
    }

    /// <inheritdoc/>
    public override string? Missing(GetStatusResponse status) => ProgressOf(status, resources)
        ?? resources.Select(resource => MissingOf(resource, status)).OfType<string>().FirstOrDefault();

    /// <inheritdoc/>
    public override IEnumerable<string> Obstacles(Outlook outlook)
    {
        var status = outlook.Status;
        var late = resources.Where(resource => MissingOf(resource, status) is not null).ToList();
        var names = late.ConvertAll(resource => resource.Name());
        return late.Exists(resource => resource.Resource.Clone_ is not null)
            ? status.Of(names).SelectMany(FailuresOf).Concat(
                from problem in status.Problems
                where problem.Code is "MK-VOLUME-INCOMPLETE" or "MK-VOLUME-LOST" && names.Contains(problem.About.Name)
                select problem.Message)
            : new RunGoal(Doing, names) { Undo = "" }.Obstacles(outlook);
    }

    private static string? ProgressOf(GetStatusResponse status, IEnumerable<V1.Object> resources) =>
        status.Of([.. resources.Select(o => o.Name())]).SelectMany(resource => resource.Instances)
            .Where(one => one.Progress is not null)
            .Select(one => $"{one.Name} on {one.Node}: {one.Progress.Percent}% {one.Progress.Activity}")
            .FirstOrDefault();

    private static string? MissingOf(V1.Object resource, GetStatusResponse status)
    {
        var name = resource.Name();
        var pool = new Pool(resource, status);
        var isReady = resource.Resource.Agent switch
        {
            StorageObjects.PoolAgent => pool.Nodes.All(node => pool.On(node) is not null),
            StorageObjects.VolumeAgent => Storage.CopiesOf(status, name)
                .Count(copy => copy.IsComplete && copy.SizeMiB >= Storage.SizeOf(resource)) == 2,
            _ => true,
        };
        return !isReady ? $"{name} is not complete on both hosts"
            : status.Of([name]).FirstOrDefault() is not { } found ? $"{name} is not declared"
            : found.State == RunState.Started ? null
            : StateOf(found);
    }
}
