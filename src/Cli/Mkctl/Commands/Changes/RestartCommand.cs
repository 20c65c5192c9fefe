using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Cli.Jobs;
using Microkernel.Cli.Plans;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Changes;

/// <summary><c>mkctl restart</c>: has the cluster stop and start resources, and waits until they run.</summary>
internal sealed class RestartCommand : ClusterCommand
{
    private readonly Argument<string[]> _names = new("RESOURCE")
    {
        Description = "Resources and groups.",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Show which other resources would stop, without changing anything.",
    };

    private readonly Option<bool> _alone = new("--alone")
    {
        Description = "Leave running what depends on it, such as the later members of its group.",
    };

    /// <summary>Creates the command.</summary>
    public RestartCommand(CommandEnvironment environment)
        : base("restart", "Stop a resource or group, start it again, and wait until it runs.", environment)
    {
        Add(_names);
        Add(_alone);
        AddForce();
        Add(_dryRun);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl restart web", "Also restarts the resources that depend on web."),
        ("mkctl restart app --alone", "The proxy after it in its group keeps running."),
        ("mkctl restart pg", "Restarts the members of a database in turn, with one switchover."),
        ("mkctl restart pg --timeout 2m", "Gives up if one of those steps takes longer."),
        ("mkctl restart pg --force", "Stops all its members together."),
        ("mkctl restart web --timeout 2m", "Waits for at most 2 minutes, after which the restart continues."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var declared = await DeclaredObjects.ResourcesAsync(session, session.Value(_names), cancellation);
        var names = declared.Select(one => one.Name()).ToList();
        if (session.Value(_alone))
        {
            return await RestartAloneAsync(session, names, cancellation);
        }

        var status = await session.ReadStatusAsync("Asking for the status", cancellation);
        var databases = names.Select(name => session.IsForced ? null : DatabaseMembers.Find(status, name))
            .OfType<DatabaseMembers>().ToList();
        var inTurn = databases.Select(one => one.Name).ToHashSet();
        var together = names.Except(
            status.Resources.Where(one => inTurn.Contains(one.Database?.Name ?? "")).Select(one => one.Name)).ToList();
        foreach (var part in status.Of(together).Where(one => one is { Database: not null, Cloned: true }))
        {
            session.Remark($"note: this stops all members of {part.Database.Name} together.");
        }

        if (session.Value(_dryRun))
        {
            return await PreviewAsync(session, declared, together, databases, cancellation);
        }

        if (databases.Count > 0 && together.Count > 0)
        {
            await RequireRestartableAsync(session, together, cancellation);
        }

        foreach (var database in databases)
        {
            await new JobClient(session).RunAsync(
                new() { RestartDatabase = new() { Database = database.Name } }, cancellation);
        }

        if (together.Count > 0)
        {
            await RestartAsync(session, together, status, cancellation);
        }

        return await ReportAsync(session, names, cancellation);
    }

    private async Task<int> RestartAloneAsync(
        CommandSession session, List<string> names, CancellationToken cancellation)
    {
        if (session.Value(_dryRun))
        {
            throw CommandFailure.Usage("--dry-run", null, "has nothing to show with --alone, which stops nothing else");
        }

        foreach (var name in names)
        {
            await ReloadCommand.ReloadAsync(session, new() { Resource = name, Restart = true }, cancellation);
        }

        return await ReportAsync(session, names, cancellation);
    }

    private static async Task<int> ReportAsync(
        CommandSession session, List<string> names, CancellationToken cancellation)
    {
        var done = await session.ReadStatusAsync("Asking for the status", cancellation);
        var places = string.Join(", ", done.Of(names).SelectMany(resource => resource.Nodes).Distinct());
        session.Print(
            done, names, () => session.Out.WriteLine($"{string.Join(", ", names)} restarted on {places}."));
        return ExitCodes.Ok;
    }

    private static async Task<int> PreviewAsync(
        CommandSession session, IReadOnlyList<V1.Object> declared, List<string> together,
        List<DatabaseMembers> databases, CancellationToken cancellation)
    {
        databases.ForEach(one => one.RequireRestartable());
        var stopped = declared.IntersectBy(together, one => one.Name()).Select(one => one.Clone()).ToList();
        var preview = new GetPlanRequest();
        foreach (var database in databases)
        {
            var replicas = string.Join(", ", database.Replicas);
            session.Remark($"note: {database.Name} restarts on {replicas} first, and then switches over.");
            if (database.Successor is { } successor)
            {
                preview.Moves.Add(new MoveRequest { Resource = database.Name, Node = successor.Node });
            }
            else
            {
                session.Remark("note: no replica can take over yet, so the plan lacks that switchover.");
            }
        }

        if (stopped.Count > 0)
        {
            session.Remark("note: this is the plan for the stop. Afterwards, these resources start again.");
            stopped.ForEach(one => one.SetTargetRole(TargetRole.Stopped));
            preview.Objects.Add(stopped);
            preview.CheckedRestart = new() { Force = session.IsForced, Resources = { together } };
        }

        return await PlanView.DryRunAsync(session, preview, cancellation);
    }

    /// <summary>Otherwise a refusal would come after the databases have restarted.</summary>
    private static async Task RequireRestartableAsync(
        CommandSession session, List<string> names, CancellationToken cancellation)
    {
        var preview = new GetPlanRequest { CheckedRestart = new() { Resources = { names } } };
        if ((await PlanView.AskAsync(session, preview, cancellation)).Obstacles is [_, ..] obstacles)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"Restarting {string.Join(", ", names)} is not possible now; nothing was changed.",
                "Fix what is named above and repeat.", obstacles);
        }
    }

    private static async Task RestartAsync(
        CommandSession session, List<string> names, GetStatusResponse before, CancellationToken cancellation)
    {
        var request = new RestartRequest { Resources = { names }, Force = session.IsForced };
        var doing = $"Restarting {string.Join(", ", names)}";
        var answer = await session.CallAsync(
            doing,
            (invoker, options) => new OperationService.OperationServiceClient(invoker).RestartAsync(request, options),
            cancellation);
        var running = before.Of(names).Where(one => one.Nodes.Count > 0).Select(one => one.Name);
        var undo = string.Join("; ", names.Select(name => $"mkctl cancel {name}"));
        await new GoalTracker(session, doing, Goal.Of(ResourceTarget.Restarted, running), undo) { Waits = true }
            .FinishAsync(answer.Revision, cancellation);
    }
}
