using System.CommandLine;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.History;
using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.History;

/// <summary><c>mkctl logs</c>: what the agent of a resource printed.</summary>
internal sealed class LogsCommand : ClusterCommand
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(1);

    /// <summary>Records of other nodes may come this much later than younger ones.</summary>
    private static readonly TimeSpan Lateness = TimeSpan.FromSeconds(10);

    private readonly HistorySource _source = new();
    private readonly PeriodOptions _period = new("24h");
    private readonly Argument<string> _resource = new("RESOURCE") { Description = "The resource." };
    private readonly Option<bool> _follow = new("--follow",
        "-f")
    { Description = "Keep printing new operations until you press Ctrl-C." };

    /// <summary>Creates the command.</summary>
    public LogsCommand(CommandEnvironment environment)
        : base("logs", "Show what the agent of a resource did and printed, on every node.", environment)
    {
        Add(_resource);
        Add(_follow);
        _period.AddTo(this);
        _source.AddTo(this);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl logs web", "Each operation of the last 24 hours with its whole output."),
        ("mkctl logs web --follow", "Follows new operations."),
        ("mkctl logs web --since 02:00 -o json", "One JSON object per line."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = _period.Request(session);
        (request.Resource, request.Kind, request.Details) = (session.Value(_resource), HistoryKind.Operation, true);
        var seen = new HashSet<(string Node, long Sequence)>();
        var newest = request.Since;
        try
        {
            await ReadAsync();
            while (session.Value(_follow))
            {
                await Task.Delay(LookInterval, session.Terminal.Time, cancellation);
                var since = (newest.ToDateTimeOffset() - Lateness).ToTimestamp();
                request.Since = since > request.Since ? since : request.Since;
                await ReadAsync();
            }
        }
        catch (OperationCanceledException) when (session.Value(_follow))
        {
            // Ctrl-C is how following ends.
        }

        if (seen.Count == 0 && session.IsForPeople)
        {
            session.Remark($"No operation on {request.Resource} was recorded in that time.");
        }

        return ExitCodes.Ok;

        Task ReadAsync() => _source.ReadAsync(session, request, record =>
        {
            newest = record.Time > newest ? record.Time : newest;
            if (seen.Add((record.Node, record.Sequence)))
            {
                Write(session, record);
            }
        }, cancellation);
    }

    private static void Write(CommandSession session, HistoryRecord record)
    {
        if (!session.IsForPeople)
        {
            new HistoryLines(session).Write(record);
            return;
        }

        var run = record.Operation;
        var begin = $"{HistoryLines.DateOf(session, record.Time)}  {record.Node,-8}  {run.Operation,-8}  ";
        foreach (var line in run.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            session.Out.WriteLine($"{begin}{SafeText.Line(line)}");
        }

        var tone = HistoryText.IsGood(run) ? Tone.Faint : Tone.Warning;
        session.Out.WriteLine(begin + session.Style.Paint($"= {SafeText.Line(HistoryText.EndOf(run))}", tone));
        session.Out.Flush();
    }
}
