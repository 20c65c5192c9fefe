using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Decides the result of an action that no agent answered, so that none is repeated for ever: a probe finds the agent
/// not installed or the state unknown; a stop has failed. Only a probe waits for a driver that has ended.
/// </summary>
internal sealed class UnansweredActionPolicy(DriverRegistry drivers, DriverGracePeriod gracePeriod, NodeIdentity self)
{
    /// <summary>Exit code of OCF agents for what is not installed (OCF_ERR_INSTALLED).</summary>
    public const int NotInstalled = 5;

    /// <summary>The end of the action; null when it has none yet, and is given again.</summary>
    public ExecuteResponse? EndOf(ActionStep step, RpcException error)
    {
        var agent = step.Definition.Agent;
        AbsenceKind? absence = error is NoDriverException ? gracePeriod.Of(agent) : null;
        return step.Kind switch
        {
            // A failed probe would be followed by a stop that fails too, and the host of a healthy service be fenced.
            Order.Probe when absence is not null && step.Before is { State: RecordedState.Started, Unfinished: null }
                && ResourceOutcome.MayHaveRun(step.Before, self.BootId) => null,
            // Its agents are on this host, so "not installed" would pass for "not running" although nobody has looked.
            Order.Probe when absence == AbsenceKind.Missing && drivers.LostAgentClasses.Contains(AgentClass.Of(agent))
                && !ResourceOutcome.MayHaveRun(step.Before, self.BootId) => null,
            Order.Probe or Order.Start or Order.Stop or Order.Demote =>
                Judge(step.Kind, error, absence, $"{agent} is not installed on {self.Node}"),
            _ => null,
        };
    }

    /// <summary>Whether the agent was not even called.</summary>
    public static bool NeverBegan(ExecuteResponse response) =>
        response is { Started: null, State: ResourceState.Stopped } && response.Outcome != Outcome.Ok;

    /// <summary>Judges an error. Pure.</summary>
    /// <param name="kind">What was dispatched.</param>
    /// <param name="error">What came instead of an answer.</param>
    /// <param name="absence">Why there is no driver; null when one was called.</param>
    /// <param name="missing">Says that the agent is not installed.</param>
    public static ExecuteResponse? Judge(Order kind, RpcException error, AbsenceKind? absence, string missing)
    {
        var isStart = kind == Order.Start;
        return (error.StatusCode, absence) switch
        {
            _ when MessageTooLarge.Is(error.Status) => Ended(
                Outcome.FailedEverywhere, $"its parameters are more than its driver takes: {error.Status.Detail}",
                ResourceState.Stopped),
            (StatusCode.NotFound, _) => Ended(Outcome.FailedHere, missing, ResourceState.Stopped, NotInstalled),
            (_, AbsenceKind.Missing) =>
                Ended(Outcome.FailedHere, error.Status.Detail, ResourceState.Stopped, NotInstalled),
            (_, AbsenceKind.Brief) => null,
            // It starts elsewhere meanwhile.
            (_, not null) when isStart => Ended(Outcome.Failed, error.Status.Detail, ResourceState.Stopped),
            (_, AbsenceKind.Silent) => Ended(Outcome.TimedOut, $"{error.Status.Detail}: it does not answer"),
            (_, AbsenceKind.Passing) => null,
            // Who began something and did not answer is asked what became of it.
            _ when isStart => null,
            (StatusCode.DeadlineExceeded, _) => Ended(Outcome.TimedOut, "its driver did not answer in time"),
            // Nothing was ever started with what its driver refuses.
            (StatusCode.InvalidArgument, _) => Ended(
                Outcome.FailedEverywhere, $"its driver refuses it: {error.Status.Detail}", ResourceState.Stopped),
            _ => null,
        };
    }

    private static ExecuteResponse Ended(
        Outcome outcome, string reason, ResourceState state = ResourceState.Unspecified, int exitCode = 0) =>
        new() { Outcome = outcome, Reason = reason, State = state, ExitCode = exitCode };
}
