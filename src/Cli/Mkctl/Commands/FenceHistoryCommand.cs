using System.CommandLine;
using System.Globalization;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl fence history</c>: what was fenced, and how that went.</summary>
internal sealed class FenceHistoryCommand : WatchableCommand
{
    private readonly Argument<string?> _node = new("NODE")
    {
        Description = "Only for this node. Default: all nodes.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<uint?> _limit = OptionValues.Count("--limit",
        "Show only this many of the newest entries. Default: 100.");

    /// <summary>Creates the command.</summary>
    public FenceHistoryCommand(CommandEnvironment environment)
        : base("history", "Show recent fence actions, newest first.", environment)
    {
        Add(_node);
        Add(_limit);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl fence history --limit 5", "The last five, with what each device said."),
        ("mkctl fence history vapp2 -o json", "All entries for one node, in a format for programs."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> ShowAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = new ListFencingsRequest
        {
            Node = session.OptionalValue(_node) ?? string.Empty,
            Limit = session.Value(_limit) ?? 0,
        };
        var answer = await session.ReadAsync(
            "Asking for the fencings",
            (invoker, options) =>
                new FencingService.FencingServiceClient(invoker).ListFencingsAsync(request, options),
            cancellation);
        session.Print(answer, answer.Fencings.Select(f => $"Node/{f.Node}"), () => Show(session, answer));
        return ExitCodes.Ok;
    }

    private static void Show(CommandSession session, ListFencingsResponse answer)
    {
        if (answer.Fencings.Count == 0)
        {
            session.Remark("No fencing is recorded.");
            return;
        }

        var table = new TextTable("TIME (UTC)", "NODE", "RESULT", "TOOK", "LED BY", "WHY");
        foreach (var fencing in answer.Fencings)
        {
            table.Add(
                fencing.Began.ToDateTime().ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture), fencing.Node,
                Result(fencing),
                fencing.Took is { } took ? Text(took.ToTimeSpan()) : string.Empty, fencing.Leader, fencing.Reason);
            table.AddNote(string.Join("; ", fencing.Shots.Select(Shot)));
        }

        table.Write(session.Out, session.Style, session.TableWidth);
    }

    private static Cell Result(FencingRecord fencing) => fencing switch
    {
        { ConfirmedByHand: true } => new Cell("confirmed", Tone.Warning),
        { VerifiedOff: true, FoundOff: true } => new Cell("found off", Tone.Good),
        { VerifiedOff: true } => new Cell("off", Tone.Good),
        { Withdrawn: true } => new Cell("withdrawn", Tone.Warning),
        _ => new Cell("FAILED", Tone.Bad),
    };

    private static string Shot(FenceShot shot) =>
        $"{shot.Action} by {shot.Device}{(shot.Took is { } took ? $" ({Text(took.ToTimeSpan())})" : "")}: "
        + (shot.Succeeded ? shot.Action == "off" ? "verified" : "done" : shot.Reason);

    private static string Text(TimeSpan time) => DurationText.Measured(time);
}
