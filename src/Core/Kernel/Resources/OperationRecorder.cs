using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Events;
using Microkernel.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>Records each operation of an agent: its outcome, duration and output.</summary>
internal sealed class OperationRecorder(IHistory history)
{
    private readonly Dictionary<string, (Outcome Outcome, string Output)> _lastMonitors = [];

    /// <summary>An agent has answered.</summary>
    public void Ended(ResourceDefinition definition, ExecuteRequest call, ExecuteResponse response)
    {
        if (MonitorCalls.IntervalOf(call) is not null && IsAsBefore(definition.Name, call, response))
        {
            return;
        }

        var run = Describe(definition, call, OutcomeOf(response.Outcome));
        run.Started = response.Started;
        run.Took = response.Duration;
        // The answer to an operator's command may have many lines.
        var reason = response.Reason.Split('\n', 2);
        var output = response.WholeOutput.Length > 0 ? response.WholeOutput : response.Output;
        run.ExitCode = response.ExitCode;
        run.Reason = reason[0];
        run.Output = string.Join('\n', reason.Skip(1).Append(output).Where(text => text.Length > 0));
        history.Record(new HistoryRecord { Operation = run });
    }

    /// <summary>The driver did not answer: what became of the operation is not known.</summary>
    public void Unanswered(
        ResourceDefinition definition, ExecuteRequest call, DateTimeOffset started, TimeSpan took, RpcException e)
    {
        _lastMonitors.Remove(definition.Name);
        var run = Describe(definition, call, "unanswered");
        run.Started = started.ToTimestamp();
        run.Took = took.ToDuration();
        run.Reason = e.Status.Detail;
        history.Record(new HistoryRecord { Operation = run });
    }

    /// <summary>Of what recurs, only what changed is worth a record, and what came near to its timeout.</summary>
    private bool IsAsBefore(string resource, ExecuteRequest call, ExecuteResponse response)
    {
        var now = (response.Outcome, response.Output);
        var isSame = _lastMonitors.TryGetValue(resource, out var before) && before == now;
        _lastMonitors[resource] = now;
        return isSame && (response.Duration?.ToTimeSpan() ?? default) < call.Timeout.ToTimeSpan() / 2;
    }

    private static AgentRun Describe(ResourceDefinition definition, ExecuteRequest call, string outcome) => new()
    {
        Resource = definition.Name,
        Agent = definition.Agent,
        Operation = call.Meta.GetValueOrDefault("command") ?? ResourceOutcome.Name(call.Action),
        Timeout = call.Timeout,
        Outcome = outcome,
        Interval = MonitorCalls.IntervalOf(call)?.ToDuration(),
        Peer = call.PeerNode,
    };

    private static string OutcomeOf(Outcome outcome) => outcome switch
    {
        Outcome.Ok => "ok",
        Outcome.NotRunning => "not running",
        Outcome.FailedHere => "failed here",
        Outcome.FailedEverywhere => "failed everywhere",
        Outcome.TimedOut => "timed out",
        _ => "failed",
    };
}
