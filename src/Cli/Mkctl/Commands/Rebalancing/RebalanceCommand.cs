using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Jobs;
using Microkernel.Cli.Output;
using Microkernel.Cli.Plans;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Rebalancing;

/// <summary><c>mkctl rebalance</c>.</summary>
internal sealed class RebalanceCommand : ClusterCommand
{
    private readonly Option<bool> _live = new("--live")
    {
        Description = "Make only live migrations, which restart nothing.",
    };

    private readonly Option<bool> _yes = new("--yes") { Description = "Do not ask." };

    private readonly Option<bool> _dryRun = new("--dry-run") { Description = "Show the moves; nothing is changed." };

    /// <summary>Creates the command.</summary>
    public RebalanceCommand(CommandEnvironment environment)
        : base("rebalance", "Show, then make, the moves that even out the load of the nodes.", environment)
    {
        Add(_live);
        Add(_yes);
        Add(_dryRun);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl rebalance", "After a host has returned. It asks before it moves anything."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var status = await session.ReadStatusAsync("Reading", cancellation);
        if (!status.Quorate || (await PlanView.AskAsync(session, new GetPlanRequest(), cancellation)).Actions.Count > 0)
        {
            throw new CommandFailure(
                ExitCodes.Refused, "The cluster is not at rest; nothing was changed.", "See 'mkctl status'.");
        }

        var live = (await DeclaredObjects.ListAsync(session, "Resource", cancellation))
            .Where(o => o.Resource?.AllowMigrate == true).Select(o => o.Name()).ToHashSet();
        var rebalancer = new Rebalancer(status, request => PlanView.AskAsync(session, request, cancellation));
        var (moves, plan) = await rebalancer.ChooseAsync(live, mayInterrupt: !session.Value(_live));
        session.Print(
            new GetPlanRequest { Moves = { moves.Select(move => move.Request) } },
            moves.Select(move => $"Resource/{move.Request.Resource}"),
            () => Show(session, moves, rebalancer.LoadAfter(new()), rebalancer.LoadAfter(plan)));
        if (moves.Count == 0 || session.Value(_dryRun))
        {
            return ExitCodes.Ok;
        }

        if (!session.Value(_yes) && !Confirmation.Confirms(session, "Make these moves? [y/N] ", "y", _yes.Name))
        {
            throw new CommandFailure(ExitCodes.Refused, "Nothing was changed.");
        }

        var confirmed = new RebalanceJob { Live = session.Value(_live), Moves = { moves.Select(one => one.Request) } };
        await new JobClient(session).RunAsync(new JobSpec { Rebalance = confirmed }, cancellation);
        return ExitCodes.Ok;
    }

    private static void Show(
        CommandSession session, List<BalancingMove> moves, Dictionary<string, int> now, Dictionary<string, int> after)
    {
        if (moves.Count == 0)
        {
            session.Out.WriteLine($"No possible move evens out the load: {Text(now)}.");
            return;
        }

        var table = new TextTable(["MOVE", "FROM", "TO", "INTERRUPTS"]);
        foreach (var (request, from, interrupted) in moves)
        {
            table.Add([request.Resource, from, request.Node, string.Join(", ", interrupted.DefaultIfEmpty("nothing"))]);
        }

        table.Write(session.Out, session.Style, session.TableWidth);
        session.Out.WriteLine($"Resources now: {Text(now)}. Afterwards: {Text(after)}.");

        static string Text(Dictionary<string, int> load) =>
            string.Join(", ", load.Select(one => $"{one.Value} on {one.Key}"));
    }
}
