using System.CommandLine;
using System.Text;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Plans;
using Microkernel.Linux;
using Microkernel.Replay;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl graph</c>: draws a transition.</summary>
internal sealed class GraphCommand : ClusterCommand
{
    private const int NotFound = 127, PictureBytesMax = 256 << 20;
    private static readonly TimeSpan DrawingTimeout = TimeSpan.FromSeconds(60);

    private readonly CibInput _input = new();
    private readonly Option<bool> _svg = new("--svg") { Description = "Render the graph as SVG with Graphviz." };

    /// <summary>Creates the command.</summary>
    public GraphCommand(CommandEnvironment environment)
        : base("graph", "Print the planned steps and their dependencies as a Graphviz graph.", environment)
    {
        Add(_svg);
        _input.AddTo(this);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl graph --svg > plan.svg", "A picture of what the running cluster would do."),
        ("mkctl graph --cib cib.xml --node-fail vapp1", "Prints the plan for a failure in the DOT language."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var dot = _input.IsOfCluster(session)
            ? ToDot(await PlanView.AskAsync(session, _input.Question(session), cancellation))
            : ToDot(_input.Use(session, CibSimulation.Steps));
        session.Out.Write(session.Value(_svg) ? await DrawAsync(dot, cancellation) : dot);
        return ExitCodes.Ok;
    }

    private static string ToDot(GetPlanResponse plan) => ToDot(
        [.. plan.Actions.Select(a => new PlannedStep((int)a.Id, a.Operation, a.Resource, a.Node, false, a.Reason,
            [.. a.After.Select(id => (int)id)]))]);

    private static string ToDot(IReadOnlyList<PlannedStep> steps)
    {
        var text = new StringBuilder(
            "digraph transition {\n  rankdir=LR;\n  node [shape=box, fontname=\"sans-serif\"];\n");
        foreach (var step in steps)
        {
            var label = string.Join(' ', new[] { step.Operation, step.Resource, step.Node }.Where(p => p.Length > 0));
            var style = step.IsMark ? ", style=dashed, color=gray" : "";
            text.Append(null, $"  s{step.Number} [label={Quote(label)}, tooltip={Quote(step.Reason)}{style}];\n");
        }

        foreach (var step in steps)
        {
            foreach (var before in step.After.Distinct())
            {
                text.Append(null, $"  s{before} -> s{step.Number};\n");
            }
        }

        return text.Append("}\n").ToString();
    }

    private static string Quote(string text) =>
        $"\"{text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";

    private static async Task<string> DrawAsync(string dot, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(DrawingTimeout);
        var environment = ToolEnvironment.Create();
        environment["PATH"] = System.Environment.GetEnvironmentVariable("PATH") ?? ToolEnvironment.SearchPath;
        var run = new ToolRun
        {
            Path = "/usr/bin/env",
            Arguments = ["dot", "-Tsvg"],
            Environment = environment,
            Input = dot,
            SeparateOutput = true,
            StandardOutputLimit = PictureBytesMax,
        };
        var result = await Tool.RunAsync(run, limit.Token);
        cancellation.ThrowIfCancellationRequested();
        return result is { ExitCode: 0, StandardOutputCut: false } ? result.StandardOutput : throw new CommandFailure(
            ExitCodes.Failed,
            result.ExitCode == NotFound ? "Graphviz' dot is not installed here." : $"Graphviz' dot {result.Ending}.",
            "Install the package graphviz, or leave out --svg and draw the DOT elsewhere.");
    }
}
