using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Cli.Plans;
using Microkernel.V1;
using Content = Microkernel.V1.HistoryRecord.ContentOneofCase;

namespace Microkernel.Cli.History;

/// <summary>
/// Tells why a resource was where it was: the last plan that did something with it, and what led to that.
/// </summary>
internal static class PastDecision
{
    /// <summary>A failure, its discovery and the plan lie within this.</summary>
    private static readonly TimeSpan Before = TimeSpan.FromMinutes(2);

    /// <summary>Prints it, and returns the exit code.</summary>
    /// <param name="session">The command's session.</param>
    /// <param name="source">Where the past is read.</param>
    /// <param name="resource">The resource, group or clone.</param>
    /// <param name="at">The moment that is asked about.</param>
    /// <param name="notOn">A node to tell about alone; null: all.</param>
    /// <param name="cancellation">Ends it early.</param>
    public static async Task<int> ShowAsync(
        CommandSession session, HistorySource source, string resource, DateTimeOffset at, string? notOn,
        CancellationToken cancellation)
    {
        // A group is in plans by its members; then, and when nothing was done with it, the plan in force tells.
        var record = await source.FindLastAsync(session, HistoryKind.Plan, resource, at, cancellation)
            ?? await source.FindLastAsync(session, HistoryKind.Plan, string.Empty, at, cancellation)
            ?? throw new CommandFailure(
                ExitCodes.NotFound, "No plan from before that time is kept.", "mkctl history --kind plans --since 90d");
        var explained = new PastPlan(record).Explain(resource);
        var causes = new List<HistoryRecord>();
        var time = record.Time.ToDateTimeOffset();
        await source.ReadAsync(
            session,
            new ListHistoryRequest
            {
                Since = (time - Before).ToTimestamp(),
                Until = time.AddMilliseconds(1).ToTimestamp(),
            },
            earlier =>
            {
                if (MayHaveLedTo(earlier, resource))
                {
                    causes.Add(earlier);
                }
            },
            cancellation);
        session.Print(explained, explained.Explanations.Select(part => part.Placement.Resource), () =>
        {
            foreach (var action in record.Plan.Plan.Actions.Where(action => IsOf(action.Resource, explained)))
            {
                session.Out.WriteLine(SafeText.Line(
                    $"{HistoryLines.DateOf(session, record.Time)}  {record.Node,-8}  plan      "
                    + $"{action.Operation} {action.Resource} on {action.Node}: {action.Reason}"));
            }

            session.Out.WriteLine();
            ExplanationView.Show(session, explained, notOn);
            session.Out.WriteLine();
            session.Out.WriteLine(causes.Count > 0
                ? "Before that:"
                : "Nothing was wrong and nothing was changed in the two minutes before.");
            var lines = new HistoryLines(session);
            causes.ForEach(lines.Write);
        });
        return ExitCodes.Ok;
    }

    private static bool IsOf(string instance, GetPlanResponse explained) =>
        explained.Explanations.Any(part => part.Placement.Resource.Split(':')[0] == instance.Split(':')[0]);

    private static bool MayHaveLedTo(HistoryRecord record, string resource) => record.ContentCase switch
    {
        Content.Event => record.Event.Severity >= Severity.Warning || record.Event.About?.Name == resource,
        Content.Operation => !HistoryText.IsGood(record.Operation),
        Content.Change => record.Change.Outcome is "OK" or "",
        _ => false,
    };
}
