using System.CommandLine;
using System.CommandLine.Parsing;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl events</c>: what happened.</summary>
internal sealed class EventsCommand : ClusterCommand
{
    private readonly Option<bool> _follow = new("--follow", "--watch", "-w")
    {
        Description = "Keep printing new events until you press Ctrl-C.",
    };

    private readonly Option<long?> _after = OptionValues.Sequence("--after", "Only events after this sequence number.");
    private readonly Option<uint?> _limit = OptionValues.Count(
        "--limit", "Show only this many of the newest events.");

    private readonly Option<ObjectReference?> _about = new("--about")
    {
        Description = "Only events about this object, such as Node/vapp1.",
        HelpName = "KIND/NAME",
        CustomParser = result => ParseAbout(result),
    };

    /// <summary>Creates the command.</summary>
    public EventsCommand(CommandEnvironment environment)
        : base("events", "Show the cluster's recent events, oldest first.", environment)
    {
        Add(_follow);
        Add(_after);
        Add(_limit);
        Add(_about);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl events --limit 20", "The last 20 events."),
        ("mkctl events --follow --limit 0", "Shows all stored events, and then follows new ones."),
        ("mkctl events --about node/vapp2 -o json",
            "One JSON object per line. Pass its 'sequence' to --after to resume."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = new ListEventsRequest
        {
            Follow = session.Value(_follow),
            After = session.Value(_after) ?? 0,
            Limit = session.Value(_limit) ?? 0,
            About = session.Value(_about),
        };
        var lines = new EventLines(session);
        try
        {
            await session.Cluster.ReadAsync(
                (invoker, options) => new EventService.EventServiceClient(invoker).ListEvents(request, options),
                answer => lines.Write(answer.Event),
                cancellation);
        }
        catch (OperationCanceledException) when (request.Follow)
        {
            // Ctrl-C is how following ends.
        }

        if (lines.Count == 0 && session.IsForPeople && !request.Follow)
        {
            session.Remark("No event fits.");
        }

        return ExitCodes.Ok;
    }

    private static ObjectReference? ParseAbout(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        var parts = text.Split('/', 2);
        if (parts.Length == 2 && parts[1].Length > 0 && KindArgument.TryParse(parts[0], out var kind))
        {
            return new ObjectReference { Kind = kind.Name, Name = parts[1] };
        }

        result.AddError(
            $"--about: '{text}': expected KIND/NAME, such as Node/vapp1, where KIND is one of {Kinds.Names}");
        return null;
    }
}
