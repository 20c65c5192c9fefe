using Microkernel.Scheduling.Observation;

namespace Microkernel.Replay.Status;

/// <summary>An operation that is to fail after all that was saved.</summary>
internal sealed record OperationFault(string Resource, string Operation, string Node)
{
    /// <summary>Reads RESOURCE:OPERATION@NODE; the resource may be an instance, as web:1.</summary>
    public static OperationFault Parse(string text)
    {
        var at = text.LastIndexOf('@');
        var colon = at < 0 ? -1 : text.LastIndexOf(':', at);
        return colon > 0 ? new OperationFault(text[..colon], text[(colon + 1)..at], text[(at + 1)..])
            : throw new FormatException($"'{text}' names no operation; expected RESOURCE:OPERATION@NODE.");
    }

    /// <summary>Returns what is seen after it; what is no known action counts as a recurring monitor.</summary>
    public ResourceObservation ApplyTo(ResourceObservation seen, DateTimeOffset now)
    {
        var name = ActionNames.KindOf(Operation) is null ? "monitor" : Operation;
        var failed = new OperationRecord(name, OperationRecord.Error) { Recurs = name == "monitor", Time = now };
        return ResourceHistory.After(seen, failed) with { FailureCount = seen.FailureCount + 1, Pending = null };
    }
}
