using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;
using Microkernel.V1;
using Content = Microkernel.V1.HistoryRecord.ContentOneofCase;

namespace Microkernel.Model.History;

/// <summary>Turns records of the API into those that a journal keeps, and back.</summary>
public static class HistoryRecords
{
    /// <summary>Lines of an agent's output that belong to a record without its details.</summary>
    private const int ShortOutputLines = 4;

    private const int ShortOutputLength = 1000;

    /// <summary>Puts a record into the journal's form: found by its words, with what is long apart.</summary>
    public static JournalRecord Pack(HistoryRecord record)
    {
        ArgumentNullException.ThrowIfNull(record);
        AgentTraces.Remove(record);
        var (brief, details) = Split(record);
        return new JournalRecord
        {
            Node = record.Node,
            Sequence = record.Sequence,
            Subjects = { IndexTerms.Of(record) },
            Content = brief.ToByteString(),
            Details = details?.ToByteString() ?? ByteString.Empty,
        };
    }

    /// <summary>Puts a journal's record back into the form of the API, with its details where they were read.</summary>
    /// <exception cref="InvalidProtocolBufferException">It is no such record.</exception>
    public static HistoryRecord Unpack(JournalRecord kept)
    {
        ArgumentNullException.ThrowIfNull(kept);
        var record = HistoryRecord.Parser.ParseFrom(kept.Content);
        // Details are the same record with nothing but the long fields: these take the place of the short ones.
        if (!kept.Details.IsEmpty)
        {
            record.MergeFrom(kept.Details);
        }

        // Versions up to 0.2.0 stored them.
        AgentTraces.Remove(record);
        (record.Node, record.Sequence) = (kept.Node, kept.Sequence);
        record.Time = Sequence.TimeOf(kept.Sequence).ToTimestamp();
        return record;
    }

    /// <summary>Returns the question to a journal that a question to the API comes to.</summary>
    public static ReadRequest Question(ListHistoryRequest request)
    {
        ArgumentNullException.ThrowIfNull(request);
        return new ReadRequest
        {
            Since = request.Since is null ? 0 : Sequence.Of(request.Since.ToDateTimeOffset()),
            Until = request.Until is null ? 0 : Sequence.Of(request.Until.ToDateTimeOffset()),
            Subjects = { IndexTerms.Of(request) },
            Node = request.RecordedBy,
            NewestFirst = request.NewestFirst,
            Limit = request.Limit,
            Details = request.Details,
        };
    }

    /// <summary>Returns the end of an output, in whole lines.</summary>
    public static string EndOf(string output)
    {
        ArgumentNullException.ThrowIfNull(output);
        var text = output.TrimEnd();
        var start = text.Length;
        for (var lines = 0; lines < ShortOutputLines && start > 0; lines++)
        {
            start = Math.Max(text.LastIndexOf('\n', start - 1), 0);
        }

        return text[Math.Max(start, text.Length - ShortOutputLength)..].TrimStart('\n');
    }

    private static (HistoryRecord Brief, HistoryRecord? Details) Split(HistoryRecord record)
    {
        if (record.ContentCase == Content.Plan && record.Plan.Input is { } input)
        {
            return (
                new HistoryRecord { Plan = new PlanRecord { Plan = record.Plan.Plan, Version = record.Plan.Version } },
                new HistoryRecord { Plan = new PlanRecord { Input = input } });
        }

        if (record.ContentCase == Content.Operation && EndOf(record.Operation.Output) is var end
            && end != record.Operation.Output)
        {
            var brief = new HistoryRecord { Operation = record.Operation.Clone() };
            brief.Operation.Output = end;
            return (brief, new HistoryRecord { Operation = new AgentRun { Output = record.Operation.Output } });
        }
        return (record, null);
    }
}
