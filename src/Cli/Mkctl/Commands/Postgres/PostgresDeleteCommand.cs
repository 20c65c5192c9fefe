using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Goals;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows.Recipes;

namespace Microkernel.Cli.Commands.Postgres;

/// <summary><c>mkctl postgres delete</c>. If it is interrupted, the same command completes it.</summary>
internal sealed class PostgresDeleteCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("DATABASE") { Description = "Name of the database." };

    /// <summary>Creates the command.</summary>
    public PostgresDeleteCommand(CommandEnvironment environment)
        : base("delete", "Stop a database, and delete its objects and keys. Its data is kept.", environment)
    {
        Add(_name);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl postgres delete pg", "'mkctl create postgres pg ADDRESS' brings it back with its data."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var objects = PostgresObjects.Find(name, await DeclaredObjects.ListAsync(session, null, cancellation));
        if (objects.TrueForAll(one => one.Secret is not null))
        {
            throw DatabaseCalls.NotFound(name);
        }

        // Nothing stops if another object still refers to one of these.
        var check = new DeleteRequest { Objects = { objects.Select(one => one.Reference()) }, DryRun = true };
        await session.CallAsync(
            "Checking",
            (invoker, options) => new ObjectService.ObjectServiceClient(invoker).DeleteAsync(check, options),
            cancellation);

        // Patroni needs the gateway for its stop, and the gateway deletes the keys. The constraints stay until then,
        // or the cluster would try to promote the member that stops last.
        if (objects.FindAll(one => one.Resource is { Agent: not Databases.GatewayAgent }) is [_, ..] served)
        {
            await DisableAsync(session, served.ConvertAll(one => one.Name()), cancellation);
        }

        await ForgetAsync(session, name, cancellation);
        var answer = await StorageCalls.DeleteAsync(session, check.Objects, cancellation);
        session.Print(answer, [$"Resource/{name}"], () => session.Out.WriteLine(
            $"{name} is deleted. Its data is kept on the hosts, in /var/lib/postgresql/patroni/{name}."));
        return ExitCodes.Ok;
    }

    /// <summary>Forced, because it demotes the gateway too. Nothing outside the database refers to these.</summary>
    private static async Task DisableAsync(CommandSession session, List<string> names, CancellationToken cancellation)
    {
        var (goal, undo) = (Goal.Of(ResourceTarget.Stopped, names), $"mkctl enable {string.Join(' ', names)}");
        var doing = $"Stopping {string.Join(", ", names)}";
        var tracker = new GoalTracker(session, doing, goal, undo) { Waits = true, OffersForce = false };
        var (_, answer) = await ChangeCommand.ApplyAsync(
            session,
            async () =>
            {
                var resources = await DeclaredObjects.ResourcesAsync(session, names, cancellation);
                resources.ToList().ForEach(ResourceSwitch.Disable.Set);
                await tracker.CheckAsync(new GetPlanRequest { Objects = { resources }, Force = true }, cancellation);
                return resources;
            },
            cancellation, force: true);
        await tracker.FinishAsync(answer.Revision, cancellation);
    }

    private static async Task ForgetAsync(CommandSession session, string name, CancellationToken cancellation)
    {
        var status = await session.ReadStatusAsync($"Looking for {name}", cancellation);
        var node = status.Of([name]).SelectMany(one => one.Instances)
            .FirstOrDefault(one => one.State is RunState.Started or RunState.Demoting or RunState.Promoting)?.Node;
        var request = new InstructResourceRequest { Node = node ?? "", Resource = name, Command = "admin-forget" };
        var answer = node is null
            ? new() { Reason = "its gateway runs nowhere" }
            : await StorageCalls.TryInstructAsync(session, request, cancellation);
        if (!answer.Succeeded)
        {
            session.Remark($"note: its keys remain, because {answer.Reason}. A new database of this name drops them.");
        }
    }
}
