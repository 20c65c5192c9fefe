using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.History;
using Microkernel.Cli.Output;
using Microkernel.Cli.Plans;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.History;

/// <summary><c>mkctl replay</c>: a plan of the past, and what today's scheduler would make of the same.</summary>
internal sealed class ReplayCommand : ClusterCommand
{
    private readonly HistorySource _source = new();

    private readonly Option<string> _at = new("--at")
    {
        Description = "The moment: 03:12, '2026-12-19 03:12', or 2h ago.",
        HelpName = "TIME",
        Required = true,
    };

    /// <summary>Creates the command.</summary>
    public ReplayCommand(CommandEnvironment environment)
        : base(
            "replay", "Show the plan that was in force at a moment, and whether this version would plan the same.",
            environment)
    {
        Add(_at);
        _source.AddTo(this);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl replay --at 03:12", "Each step of that plan with its reason."),
        ("mkctl replay --at '2026-12-19 03:12'", "Shows whether an upgrade has changed the decision."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var at = new MomentText(session.Terminal.Time).Read("--at", session.Value(_at)!);
        var record = await _source.FindLastAsync(session, HistoryKind.Plan, string.Empty, at, cancellation)
            ?? throw new CommandFailure(
                ExitCodes.NotFound, "No plan from before that time is kept.", "mkctl history --kind plans --since 90d");
        var today = new PastPlan(record).Replay();
        var (then, same) = (record.Plan.Plan, PastPlan.DoTheSame(record.Plan.Plan, today));
        session.Print(
            record.Plan, then.Actions.Select(action => $"{action.Operation}/{action.Resource}/{action.Node}"), () =>
            {
                session.Out.WriteLine(
                    $"{HistoryLines.DateOf(session, record.Time)}  planned by {record.Node}, version {record.Plan.Version}");
                PlanView.Show(session, then, onlyChanges: false);
                session.Out.WriteLine();
                session.Out.WriteLine(same
                    ? "The scheduler of this version plans the same."
                    : session.Style.Paint("The scheduler of this version plans differently:", Tone.Warning));
                if (!same)
                {
                    PlanView.Show(session, today, onlyChanges: false);
                }
            });
        return ExitCodes.Ok;
    }
}
