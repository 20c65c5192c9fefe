using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Kernel.Resources;

/// <summary>Events about operations on resources.</summary>
internal static class OperationEvents
{
    /// <summary>The reason of the operations by which a node without quorum stops what it runs.</summary>
    public const string NoQuorum = "no quorum";

    public static Event Started(Order kind, string resource, string reason) => EventFactory.About(
        "Resource", resource, "OperationStarted", Severity.Info, $"{Name(kind)} {resource}: {reason}",
        reason == NoQuorum ? [("operation", Name(kind)), ("cause", "quorum-lost")] : [("operation", Name(kind))]);

    public static Event Ended(Order kind, string resource, ExecuteResponse response, OperationFailure? failure)
    {
        var length = response.Duration?.ToTimeSpan() ?? default;
        var took = EventFactory.Milliseconds(length);
        var after = length > TimeSpan.Zero ? $" after {DurationText.Measured(length)}" : "";
        var remark = kind == Order.Stop && response.Reason.Length > 0 ? $": {response.Reason}" : "";
        return failure is null
            ? EventFactory.About("Resource", resource, "OperationSucceeded", Severity.Info,
                $"{Name(kind)} {resource} succeeded in {DurationText.Measured(length)}{remark}",
                ("operation", Name(kind)), ("duration_ms", took))
            : EventFactory.About("Resource", resource, "OperationFailed", Severity.Warning,
                $"{Name(kind)} {resource} failed{after}: {failure.Reason}", ("operation", Name(kind)),
                ("duration_ms", took), ("exit_code", $"{failure.ExitCode}"), OutcomeOf(failure));
    }

    public static Event MonitorFailed(string resource, OperationFailure failure, TimeSpan interval) =>
        EventFactory.About(
            "Resource", resource, "MonitorFailed", Severity.Warning, $"monitor of {resource} failed: {failure.Reason}",
            ("operation", "monitor"), ("interval_ms", EventFactory.Milliseconds(interval)),
            ("exit_code", $"{failure.ExitCode}"), OutcomeOf(failure));

    private static (string, string) OutcomeOf(OperationFailure failure) =>
        ("outcome", $"{(Driver.V1.Outcome)failure.Outcome}");

    private static string Name(Order kind) => ResourceOutcome.Name(kind);
}
