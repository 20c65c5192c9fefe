using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.History;
using Microkernel.Cli.Output;
using Microkernel.Cli.Plans;
using Microkernel.Model;
using Microkernel.Replay;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl why</c>: what decides where a resource runs.</summary>
internal sealed class WhyCommand : ClusterCommand
{
    private readonly CibInput _input = new();
    private readonly HistorySource _past = new();
    private readonly Argument<string> _resource = new("RESOURCE") { Description = "A resource, group or clone." };

    private readonly Option<string> _notOn = new("--not-on")
    {
        Description = "Show only why it is not on this node.",
        HelpName = "NODE",
    };

    private readonly Option<string> _at = new("--at")
    {
        Description =
            "Explain the placement at an earlier time: 03:12, '2026-12-19 03:12', or 2h ago.",
        HelpName = "TIME",
    };

    /// <summary>Creates the command.</summary>
    public WhyCommand(CommandEnvironment environment)
        : base("why", "Show the scores and constraints that decide where a resource runs.", environment)
    {
        Add(_resource);
        Add(_notOn);
        Add(_at);
        _past.AddTo(this);
        _input.AddTo(this);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl why web", "The score of each node for web, and the constraints behind it."),
        ("mkctl why web --cib cib.xml", "The same for a saved Pacemaker cluster."),
        ("mkctl why web --not-on vapp2", "Why it is not on vapp2."),
        ("mkctl why web --at 03:12", "Explains its placement at 03:12, and the events that led to it."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_resource)!;
        if (session.Value(_at) is { } at)
        {
            var moment = new MomentText(session.Terminal.Time).Read("--at", at);
            return await PastDecision.ShowAsync(session, _past, name, moment, session.Value(_notOn), cancellation);
        }

        if (_past.IsDirectory(session))
        {
            throw CommandFailure.Usage("--at", null, "missing: --directory is for the past");
        }

        if (_input.IsOfCluster(session))
        {
            var question = _input.Question(session);
            question.Explain = name;
            var answer = await PlanView.AskAsync(session, question, cancellation);
            session.Print(answer, answer.Explanations.Select(e => e.Placement.Resource),
                () => ExplanationView.Show(session, answer, session.Value(_notOn)));
            return ExitCodes.Ok;
        }

        return ExplainSaved(session, name);
    }

    private int ExplainSaved(CommandSession session, string name)
    {
        var why = CibSimulation.Explain(_input.Use(session, SavedCluster.Read), name);
        var choices = why.Choices;
        if (choices.Count == 0)
        {
            var near = NearestName.Find(name, why.Names);
            throw new CommandFailure(ExitCodes.NotFound, $"There is no resource, group or clone {name}.",
                near is null ? null : $"Did you mean {near}?");
        }

        if (session.Format == OutputFormat.Json)
        {
            session.Out.WriteLine(SimulationJson.Text(choices));
            return ExitCodes.Ok;
        }

        foreach (var choice in choices)
        {
            Show(session, choice, session.Value(_notOn));
        }

        foreach (var held in why.HeldUp)
        {
            session.Out.WriteLine(SafeText.Line(held));
        }

        foreach (var note in why.Notes)
        {
            session.Out.WriteLine(session.Style.Paint(SafeText.Line($"note: {note}"), Tone.Warning));
        }

        return ExitCodes.Ok;
    }

    private static void Show(CommandSession session, PlacementChoice choice, string? notOn)
    {
        session.Out.WriteLine(choice.Node is null
            ? SafeText.Line($"{choice.Resource} goes nowhere: {choice.Reason}")
            : $"{choice.Resource} goes to {choice.Node}");
        var table = new TextTable("NODE", "SCORE", "WHY");
        foreach (var node in choice.Nodes.Where(n => notOn is null || n.Node == notOn || n.Node == choice.Node))
        {
            var words = node.Locations.Prepend(node.CannotRun ?? (node.Score < 0 ? "banned" : "possible"));
            table.Add(node.Node, Scores.Format(node.Score), string.Join("; ", words));
        }

        table.Write(session.Out, session.Style, session.TableWidth);
    }
}
