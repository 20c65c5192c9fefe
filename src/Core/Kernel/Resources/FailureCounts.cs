using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Counts the failures of a resource on a node. They end by age, by a cleanup, with the definition, and with the boot.
/// </summary>
internal static class FailureCounts
{
    private static readonly Dictionary<string, V1.Operation> Operations =
        System.Enum.GetValues<V1.Operation>().ToDictionary(ResourceOutcome.Name);

    /// <summary>Age at which the failures of a resource no longer count; null: never.</summary>
    public static TimeSpan? TimeoutOf(ClusterSnapshot snapshot, string resource) =>
        snapshot.DeclarationOf(resource)?.Resource.EffectiveFailureTimeout();

    /// <summary>Whether the last failure, and so each one, is too old to count.</summary>
    public static bool HaveExpired(ResourceRecord record, TimeSpan? timeout, DateTimeOffset now) =>
        now - record.LastFailure?.Time.ToDateTimeOffset() >= timeout;

    /// <summary>Whether a failed stop took the node down, and that has not expired.</summary>
    public static bool HasCostItsNode(ResourceRecord record, TimeSpan? timeout, DateTimeOffset now) =>
        record.FencedForStop is { } time && !(now - time.ToDateTimeOffset() >= timeout);

    /// <summary>The operation that failed last; unspecified for a probe, a reload, or none.</summary>
    public static V1.Operation LastOperation(ResourceRecord record) =>
        Operations.GetValueOrDefault(record.LastFailure?.Operation ?? "");

    /// <summary>Describes how an operation failed.</summary>
    public static OperationFailure Describe(string operation, ExecuteResponse response, ActionContext context) => new()
    {
        Operation = operation,
        Time = context.Now.ToTimestamp(),
        Uptime = context.Uptime.ToDuration(),
        Reason = response.Reason.Length > 0 ? response.Reason
            : response.Outcome == Driver.V1.Outcome.NotRunning ? "it is not running"
            : $"the agent gave no reason (exit code {response.ExitCode})",
        Output = response.Output,
        ExitCode = response.ExitCode,
        Outcome = (int)response.Outcome,
        BootId = context.BootId,
        Revision = context.Revision,
    };

    /// <summary>Counts a failure.</summary>
    public static void Add(ResourceRecord record, OperationFailure failure, TimeSpan? timeout)
    {
        if (record.LastFailure is { } last && TimeBetween(last, failure) >= timeout)
        {
            record.Failures = 0;
            record.LastFailure = null;
        }

        failure.Repeats = record.LastFailure?.Operation == failure.Operation ? RepeatsOf(record) + 1 : 1;
        record.Failures++;
        record.LastFailure = failure;
    }

    /// <summary>How often the operation that failed last did so in a row.</summary>
    public static uint RepeatsOf(ResourceRecord record) =>
        record.LastFailure is { Repeats: > 0 } last ? last.Repeats : record.Failures;

    /// <summary>Forgets all that failed.</summary>
    public static void Clear(ResourceRecord record)
    {
        record.Failures = 0;
        record.LastFailure = null;
        record.FencedForStop = null;
        record.FailedStartRevision = 0;
        record.ShortRuns = 0;
        record.EndedByCheck = false;
        record.FailedAsPrimary = null;
    }

    /// <summary>A record that has forgotten all failures but its last.</summary>
    public static ResourceRecord OnlyLast(ResourceRecord record) =>
        new(record) { Failures = Math.Min(record.Failures, 1), LastFailure = { Repeats = 1 } };

    /// <summary>Forgets the failures of an earlier boot, but not that a stop took the node down.</summary>
    public static void EndWithBoot(ResourceRecord record, string bootId)
    {
        if (record.LastFailure is not { BootId.Length: > 0 } last || bootId.Length == 0 || last.BootId == bootId)
        {
            return;
        }

        if (record.State == RecordedState.StopFailed)
        {
            record.FencedForStop = last.Time;
        }

        record.Failures = 0;
        record.LastFailure = null;
    }

    private static TimeSpan TimeBetween(OperationFailure last, OperationFailure next) =>
        (last.Uptime is not null && last.BootId == next.BootId ? next.Uptime - last.Uptime : next.Time - last.Time)
            .ToTimeSpan();
}
