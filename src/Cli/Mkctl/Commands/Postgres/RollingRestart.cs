using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Goals;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Postgres;

/// <summary>Restarts the members of a database in turn. It may be interrupted after any step.</summary>
internal sealed class RollingRestart(CommandSession session, string name, CancellationToken cancellation)
{
    /// <summary>Tells whether a resource is a database with a primary, whose members can all be asked.</summary>
    public static bool IsPossible(GetStatusResponse status, string name) =>
        status.Resources.FirstOrDefault(one => one.Name == name) is { Managed: true } database
        && database.IsDatabase() && database.Instances.Any(one => one.Promoted)
        && database.Nodes.All(node => LastRestartOf(status, name, node) is not null);

    public async Task<int> RunAsync(GetStatusResponse status, bool isDryRun)
    {
        var members = DatabaseCalls.Find(status, name).Instances;
        var primary = members.First(one => one.Promoted).Node;
        var replicas = members.Where(one => !one.Promoted).Select(one => one.Node).ToList();
        var hasSuccessor = members.Any(IsSuccessor);
        if (isDryRun)
        {
            session.Print(status, [name], () => session.Out.WriteLine(hasSuccessor
                ? $"{name} would restart on {string.Join(", ", replicas)}, and then switch over from {primary}."
                : $"No replica can take over, so {name} would be down while it restarts on {primary}."));
            return ExitCodes.Ok;
        }

        var successor = hasSuccessor ? await RestartReplicasAsync(replicas) : null;
        if (successor is null)
        {
            await RestartAsync(primary);
            session.Remark("The primary has restarted in place, because no replica could take over.");
            foreach (var node in replicas)
            {
                await RestartAsync(node);
            }
        }
        else if (IsPending(successor))
        {
            await RestartAsync(primary);
            session.Remark("The primary has restarted in place, because a replica can lower a limit only after it.");
            // A replica learns of the lower limit from the WAL, which it may not have fetched before its restart.
            if (IsPending(await RestartReplicasAsync(replicas)))
            {
                await RestartReplicasAsync(replicas);
            }
        }
        else
        {
            await SwitchOverAsync(successor.Node);
        }

        var done = await UntilAsync(
            $"Restarting {name}", now => !hasSuccessor || DatabaseCalls.Find(now, name).Instances.Any(IsSuccessor));
        var database = DatabaseCalls.Find(done, name);
        session.Print(
            done, [name], () => session.Out.WriteLine($"{name} restarted on {string.Join(", ", database.Nodes)}."));
        return ExitCodes.Ok;
    }

    private static bool IsSuccessor(InstanceStatus member) => member is { Promoted: false, PromotionScore: > 0 };

    private static bool IsPending(InstanceStatus member) =>
        member.Detail.Contains("restart pending", StringComparison.Ordinal);

    private static string? LastRestartOf(GetStatusResponse status, string name, string node) =>
        status.Nodes.FirstOrDefault(one => one.Name == node)?.Attributes.GetValueOrDefault($"restarted:{name}");

    private async Task<InstanceStatus> RestartReplicasAsync(List<string> replicas)
    {
        foreach (var node in replicas)
        {
            await RestartAsync(node);
        }

        var ready = await UntilAsync(
            "Waiting for a replica", now => DatabaseCalls.Find(now, name).Instances.Any(IsSuccessor));
        return DatabaseCalls.Find(ready, name).Instances.First(IsSuccessor);
    }

    private async Task RestartAsync(string node)
    {
        var id = $"{Guid.NewGuid():N}";
        var request = new InstructResourceRequest { Node = node, Resource = name, Command = "restart" };
        request.Arguments["id"] = id;
        await DatabaseCalls.InstructAsync(session, request, cancellation);
        await UntilAsync($"Restarting {name} on {node}", now => LastRestartOf(now, name, node) == id);
    }

    /// <summary>Patroni restarts the former primary to make it a replica.</summary>
    private async Task SwitchOverAsync(string node)
    {
        var move = new MoveRequest { Resource = name, Node = node };
        var before = await session.ReadStatusAsync($"Asking where {name} runs", cancellation);
        var doing = $"Switching {name} over to {node}";
        var tracker = new GoalTracker(session, doing, Goal.Of(move, before), $"mkctl cancel {name}")
        {
            Waits = true,
            OffersForce = false,
        };
        await tracker.CheckAsync(new GetPlanRequest { Moves = { move.Clone() } }, cancellation);
        var answer = await session.CallAsync(
            doing,
            (invoker, options) => new OperationService.OperationServiceClient(invoker).MoveAsync(move, options),
            cancellation);
        await tracker.FinishAsync(answer.Revision, cancellation, answer.Obstacles);
    }

    private Task<GetStatusResponse> UntilAsync(string doing, Predicate<GetStatusResponse> isDone) =>
        WaitOption.UntilAsync(
            session, doing,
            now => isDone(now)
                ? null
                : string.Join("; ", DatabaseCalls.Find(now, name).Instances.Select(one => $"{one.Node}: {one.Detail}")),
            cancellation);
}
