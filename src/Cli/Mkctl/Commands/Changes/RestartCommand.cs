using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Postgres;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Cli.Plans;
using Microkernel.Model;
using Microkernel.V1;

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

    /// <summary>Creates the command.</summary>
    public RestartCommand(CommandEnvironment environment)
        : base("restart", "Stop a resource or group, start it again, and wait until it runs.", environment)
    {
        Add(_names);
        AddForce();
        Add(_dryRun);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl restart web", "Also restarts the resources that depend on web."),
        ("mkctl restart pg", "Restarts the members of a database in turn, with one switchover."),
        ("mkctl restart web --timeout 2m", "Waits for at most 2 minutes, after which the restart continues."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var before = await DeclaredObjects.ResourcesAsync(session, session.Value(_names), cancellation);
        var names = before.Select(o => o.Name()).ToList();
        if (before is [{ Resource.Agent: Databases.GatewayAgent }] && !session.IsForced)
        {
            var now = await session.ReadStatusAsync("Asking for the status", cancellation);
            try
            {
                if (RollingRestart.IsPossible(now, names[0]))
                {
                    var restart = new RollingRestart(session, names[0], cancellation);
                    return await restart.RunAsync(now, session.Value(_dryRun));
                }
            }
            catch (CommandFailure e) when (e.Next == RpcFailures.UseAnotherRole)
            {
                session.Remark("note: only an operator may restart the members in turn, so they restart together.");
            }
        }

        var request = new RestartRequest { Resources = { names }, Force = session.IsForced };
        if (session.Value(_dryRun))
        {
            session.Remark("note: this is the plan for the stop. Afterwards, these resources start again.");
            var stopped = before.Select(o => o.Clone()).ToList();
            stopped.ForEach(o => o.SetTargetRole(TargetRole.Stopped));
            return await PlanView.DryRunAsync(
                session, new GetPlanRequest { Objects = { stopped }, CheckedRestart = request }, cancellation);
        }

        var status = await session.ReadStatusAsync("Asking for the status", cancellation);
        var doing = $"Restarting {string.Join(", ", names)}";
        var revision = 0L;
        try
        {
            var answer = await session.CallAsync(
                doing,
                (invoker, options) => new OperationService.OperationServiceClient(invoker)
                    .RestartAsync(request, options),
                cancellation);
            revision = answer.Revision;
        }
        catch (CommandFailure e) when (e.IsUnknownCall)
        {
            await DisableAndEnableAsync(session, before, status, cancellation);
        }

        var running = status.Of(names).Where(one => one.Nodes.Count > 0).Select(one => one.Name);
        var goal = Goal.Of(revision > 0 ? ResourceTarget.Restarted : ResourceTarget.Started, running);
        var undo = string.Join("; ", names.Select(name => $"mkctl cancel {name}"));
        await new GoalTracker(session, doing, goal, undo) { Waits = true }.FinishAsync(revision, cancellation);
        var done = await session.ReadStatusAsync("Asking for the status", cancellation);
        var places = string.Join(", ", done.Of(names).SelectMany(resource => resource.Nodes).Distinct());
        session.Print(
            done, names, () => session.Out.WriteLine($"{string.Join(", ", names)} restarted on {places}."));
        return ExitCodes.Ok;
    }

    /// <summary>During an upgrade the core may be one that cannot restart anything.</summary>
    private static async Task DisableAndEnableAsync(
        CommandSession session, IReadOnlyList<V1.Object> before, GetStatusResponse status,
        CancellationToken cancellation)
    {
        List<string> names = [.. before.Select(o => o.Name())];
        if (status.Of(names).FirstOrDefault(resource => resource.State != RunState.Started) is { } idle)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"{idle.Name} does not run, so it cannot be restarted; nothing was changed.",
                $"'mkctl enable {idle.Name}' starts a disabled resource, 'mkctl cleanup {idle.Name}' one that failed.");
        }

        session.Remark(
            $"A core of an earlier version cannot restart: if this command is killed, run 'mkctl enable {string.Join(' ', names)}'.");
        try
        {
            await SetAsync(_ => TargetRole.Stopped, cancellation);
            var stopped = Goal.Of(ResourceTarget.Stopped, names);
            await new GoalTracker(session, $"Stopping {string.Join(", ", names)}", stopped) { Waits = true }
                .FinishAsync(revision: 0, cancellation);
        }
        finally
        {
            await SetAsync(name => before.Single(o => o.Name() == name).TargetRole(), CancellationToken.None);
        }

        Task SetAsync(Func<string, TargetRole> role, CancellationToken ct) => ChangeCommand.ApplyAsync(
            session,
            async () =>
            {
                var objects = await DeclaredObjects.ResourcesAsync(session, names, ct);
                objects.ToList().ForEach(item => item.SetTargetRole(role(item.Name())));
                return objects;
            },
            ct);
    }
}
