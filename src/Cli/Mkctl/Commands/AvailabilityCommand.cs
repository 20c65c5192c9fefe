using System.CommandLine;
using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.History;
using Microkernel.Cli.Output;
using Microkernel.Cli.Terminals;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl availability</c>: how long each service was down in a period.</summary>
internal sealed class AvailabilityCommand : ClusterCommand
{
    private readonly Argument<string[]> _services = new("SERVICE")
    {
        Description = "Groups, databases or other resources, whose downtimes are then listed. Default: all.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<string?> _month =
        new("--month") { Description = "A month, such as 2027-01. Default: this one.", HelpName = "MONTH" };

    private readonly Option<string?> _since =
        new("--since") { Description = "Where another period begins, such as 90d or 2027-01-01.", HelpName = "TIME" };

    private readonly Option<string?> _until =
        new("--until") { Description = "The end of that period. Default: now.", HelpName = "TIME" };

    /// <summary>Creates the command.</summary>
    public AvailabilityCommand(CommandEnvironment environment)
        : base("availability", "Show how long each service was down in a month or any other period.", environment)
    {
        Add(_services);
        Add(_month);
        Add(_since);
        Add(_until);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl availability", "All services in this month."),
        ("mkctl availability shop --month 2027-01", "Also lists each downtime, with its cause and its incident."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = PeriodOf(session);
        request.Services.Add(session.OptionalValue(_services) ?? []);
        var answer = await session.ReadAsync(
            "Reading",
            (via, options) => new AvailabilityService.AvailabilityServiceClient(via)
                .GetAvailabilityAsync(request, options),
            cancellation);
        session.Print(
            answer, answer.Services.Select(service => service.Name),
            () => Show(session, answer, request.Services.Count > 0 || session.Format == OutputFormat.Wide));
        return ExitCodes.Ok;
    }

    private static void Show(CommandSession session, GetAvailabilityResponse answer, bool listsDowntimes)
    {
        if (answer.Services.Count == 0)
        {
            session.Remark("No service is on record for that period. That takes microkernel-notify on a node.");
            return;
        }

        session.Out.WriteLine($"From {Local(session, answer.Since)} to {Local(session, answer.Until)}:\n");
        var sums = new TextTable("SERVICE", "AVAILABLE", "UNPLANNED", "PLANNED", "UNKNOWN", "JUDGED BY");
        var downtimes = new TextTable("BEGAN", "SERVICE", "LENGTH", "KIND", "INCIDENT", "CAUSE");
        foreach (var service in answer.Services)
        {
            // Rounded down, so that 100% means no downtime at all.
            var percent = service.HasPercent ? $"{Math.Floor(service.Percent * 1000) / 1000:F3}%" : "-";
            sums.Add(
                service.Name, percent, Text(service.Unplanned), Text(service.Planned), Text(service.Unknown),
                service.Checked ? "its check" : "its state");
        }

        foreach (var one in answer.Services.SelectMany(service => service.Downtimes).OrderBy(one => one.Since))
        {
            downtimes.Add(
                Local(session, one.Since), one.Service, Text(one.Until - one.Since),
                one.Kind.ToString().ToLowerInvariant(), one.Incident is [_, ..] id ? id : "-", one.Cause);
        }

        sums.Write(session.Out, session.Style, session.TableWidth);
        if (listsDowntimes && answer.Services.Any(service => service.Downtimes.Count > 0))
        {
            session.Out.WriteLine();
            downtimes.Write(session.Out, session.Style, session.TableWidth);
        }
    }

    private static string Local(CommandSession session, Timestamp time) =>
        session.Terminal.ToLocal(time).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);

    private static string Text(Duration length) => length.ToTimeSpan() switch
    {
        { Ticks: 0 } => "-",
        { TotalSeconds: < 60 } brief => $"{brief.TotalSeconds:F1}s",
        var span => DurationText.Format(TimeSpan.FromSeconds(Math.Round(span.TotalSeconds))),
    };

    private GetAvailabilityRequest PeriodOf(CommandSession session)
    {
        var moments = new MomentText(session.Terminal.Time);
        var month = session.Value(_month);
        if (session.Value(_since) is { } since && month is null)
        {
            var begin = moments.Read("--since", since);
            var end = session.Value(_until) is { } until ? moments.Read("--until", until, begin).ToTimestamp() : null;
            return new() { Since = begin.ToTimestamp(), Until = end };
        }

        if ((session.Value(_since) ?? session.Value(_until)) is not null)
        {
            throw CommandFailure.Usage("--since", null, "give either --month, or --since and perhaps --until");
        }

        month ??= $"{session.Terminal.Time.GetLocalNow():yyyy-MM}";
        return DateOnly.TryParseExact(month, "yyyy-M", CultureInfo.InvariantCulture, DateTimeStyles.None, out var first)
            && first.Year is >= 1971 and < 9999
            ? new() { Since = Midnight(first), Until = Midnight(first.AddMonths(1)) }
            : throw CommandFailure.Usage("--month", month, "a year and a month, such as 2027-01");

        Timestamp Midnight(DateOnly day) => moments.Read("--month", $"{day:yyyy-MM-dd}").ToTimestamp();
    }
}
