using System.CommandLine;
using System.Globalization;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.Cli.Terminals;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl incidents</c>: what went wrong, as the notifications tell it.</summary>
internal sealed class IncidentsCommand : ClusterCommand
{
    private readonly Option<uint?> _limit = OptionValues.Count("--limit", "Show at most this many, the newest.");

    /// <summary>Creates the command.</summary>
    public IncidentsCommand(CommandEnvironment environment)
        : base("incidents", "Show what went wrong and how long services were down, the newest first.", environment) =>
        Add(_limit);

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl incidents", "One line for each incident."),
        ("mkctl incidents --limit 1 -o wide", "The last one in full, with the same text as its mail."),
        ("mkctl incidents -o json", "One JSON object a line, as a webhook gets it."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = new ListIncidentsRequest { Limit = session.Value(_limit) ?? 0 };
        var incidents = new List<Notification>();
        await session.Cluster.ReadAsync(
            (invoker, options) => new IncidentService.IncidentServiceClient(invoker).ListIncidents(request, options),
            answer => incidents.Add(answer.Incident),
            cancellation);
        if (session.IsForPeople && incidents.Count == 0)
        {
            session.Remark("No incident is on record. They are recorded while microkernel-notify runs on a node.");
        }
        else if (session.IsForPeople && session.Format != OutputFormat.Wide)
        {
            WriteTable(session, incidents);
        }
        else
        {
            incidents.ForEach(incident => session.Out.WriteLine(TextOf(incident, session.Format)));
        }

        return ExitCodes.Ok;
    }

    private static string TextOf(Notification incident, OutputFormat format) => format switch
    {
        OutputFormat.Json => MessageText.JsonLine(incident),
        OutputFormat.Yaml => "---\n" + MessageText.Yaml(incident).TrimEnd(),
        OutputFormat.Name => incident.Incident,
        _ => string.Join('\n', incident.Text.Split('\n').Select(SafeText.Line)),
    };

    private static void WriteTable(CommandSession session, List<Notification> incidents)
    {
        var table = new TextTable("BEGAN", "STATE", "WHAT", "OUTAGE");
        foreach (var incident in incidents)
        {
            table.Add(
                session.Terminal.ToLocal(incident.Began).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture),
                incident.State == NotificationState.Over ? new Cell("over", Tone.Faint)
                    : new Cell("OPEN", incident.Severity == Severity.Critical ? Tone.Bad : Tone.Warning),
                incident.Title, incident.Effect);
        }

        table.Write(session.Out, session.Style, session.TableWidth);
    }
}
