using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.History;
using Microkernel.Cli.Output;
using Microkernel.Model.History;
using Microkernel.V1;

namespace Microkernel.Cli.Reports;

/// <summary>
/// What happened, with agents' output except traces, and all that plans were made from, for a replay.
/// </summary>
internal static class HistoryPart
{
    /// <summary>The newest are what a report is about.</summary>
    private const uint RecordsMax = 20_000;

    /// <summary>Returns the part; each line is a record in JSON.</summary>
    public static ReportPart Since(CommandSession session, HistorySource source, DateTimeOffset since) =>
        new("cluster/history.jsonl", async cancel =>
        {
            var lines = new List<string>();
            var request = new ListHistoryRequest
            {
                Since = since.ToTimestamp(),
                NewestFirst = true,
                Limit = RecordsMax,
                Details = true,
            };
            await source.ReadAsync(session, request, record =>
            {
                SecretFilter.Redact(
                    record.Change?.Changes.SelectMany(change => new[] { change.Old, change.New }) ?? []);
                AgentOutputs.Withhold(record);
                lines.Add(MessageText.JsonLine(record));
            }, cancel);
            lines.Reverse();
            return string.Join('\n', lines) + "\n";
        });
}
