using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.History;
using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.History;

/// <summary><c>mkctl history</c>: what happened, months back.</summary>
internal sealed class HistoryCommand : ClusterCommand
{
    private readonly HistorySource _source = new();
    private readonly PeriodOptions _period = new("24h");

    private readonly Option<string> _node = new("--node")
    {
        Description = "Only records from or about this node.",
        HelpName = "NODE",
    };

    private readonly Option<string> _resource = new("--resource")
    {
        Description = "Only records about this resource.",
        HelpName = "RESOURCE",
    };

    private readonly Option<HistoryKind> _kind = new("--kind")
    {
        Description = "Only events, operations (of agents), changes (of the configuration) or plans.",
        HelpName = "events|operations|changes|plans",
        CustomParser = result =>
        {
            var text = result.Tokens[0].Value;
            if (Enum.TryParse<HistoryKind>(text.TrimEnd('s'), ignoreCase: true, out var kind)
                && kind != HistoryKind.Unspecified)
            {
                return kind;
            }

            result.AddError($"--kind: '{text}': expected events, operations, changes or plans");
            return default;
        },
    };

    /// <summary>Creates the command.</summary>
    public HistoryCommand(CommandEnvironment environment)
        : base(
            "history", "Show the cluster's history from the nodes' journals, oldest first.",
            environment)
    {
        _period.AddTo(this);
        Add(_node);
        Add(_resource);
        Add(_kind);
        _source.AddTo(this);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl history --since 02:00 --until 04:00", "Last night between two and four."),
        ("mkctl history --since yesterday --resource web", "Events, operations, changes and plans about web."),
        ("mkctl history --since 3d --kind changes | grep stickiness", "Each line has its full date."),
        ("mkctl history --directory /var/lib/microkernel-journal",
            "Reads the files directly while the cluster is down."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = _period.Request(session);
        request.Node = session.Value(_node) ?? string.Empty;
        request.Resource = session.Value(_resource) ?? string.Empty;
        request.Kind = session.Value(_kind);
        var lines = new HistoryLines(session);
        await _source.ReadAsync(session, request, lines.Write, cancellation);
        if (lines.Count == 0 && session.IsForPeople)
        {
            session.Remark("No record fits.");
        }

        return ExitCodes.Ok;
    }
}
