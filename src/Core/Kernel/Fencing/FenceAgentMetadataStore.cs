using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Keeps in the store the metadata of fence agents that the leader acts on, because it is needed before any driver is
/// attached.
/// </summary>
internal sealed class FenceAgentMetadataStore(
    DriverRegistry drivers, ClusterTracker tracker, StateWriter writer, TimeProvider time)
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Asks this node's driver for an agent, by its name without the class; without an answer nothing
    /// changes.</summary>
    /// <returns>Its description, which is empty without a driver or the agent; null if the agent gives none.</returns>
    public Task<Agent?> LearnAsync(string agent, CancellationToken ct) => DescribeAsync(agent, keeps: true, ct);

    /// <summary>
    /// False for an agent that describes no action "status", or does not describe itself and so is run only to fence.
    /// It needs no quorum.
    /// </summary>
    public async Task<bool> HasStatusAsync(string agent, CancellationToken ct) =>
        await DescribeAsync(agent, keeps: false, ct) is { Actions: var actions }
        && (actions.Count == 0 || actions.Any(action => action.Name == "status"));

    private async Task<Agent?> DescribeAsync(string agent, bool keeps, CancellationToken ct)
    {
        if (drivers.Active(Capability.Fencing) is not { } driver)
        {
            return new Agent();
        }

        try
        {
            var answer = await driver.Control.DescribeAgentAsync(
                new DescribeAgentRequest { Agent = "fence:" + agent }, deadline: time.DeadlineAfter(CallTimeout),
                cancellationToken: ct);
            await (keeps ? KeepAsync(agent, answer.Agent, ct) : Task.CompletedTask);
            return answer.Agent;
        }
        catch (RpcException e) when (!ct.IsCancellationRequested)
        {
            // It is asked again with the next check of the device. One that is only slow may well have a status.
            var givesNone = e.StatusCode == StatusCode.FailedPrecondition
                || (keeps && e.StatusCode == StatusCode.DeadlineExceeded);
            return givesNone ? null : new Agent();
        }
    }

    /// <summary>Keeps what is new of an agent's description.</summary>
    /// <exception cref="RpcException">The store does not answer.</exception>
    public async Task KeepAsync(string agent, Agent description, CancellationToken ct)
    {
        var record = new FenceAgentRecord
        {
            Automatic = description.Actions.Any(action => action is { Name: "on", Automatic: true }),
            Timeout = FencingTimeouts.AdvisedBy(description)?.ToDuration(),
        };
        if (record.Equals(tracker.Current.FenceAgents.GetValueOrDefault(agent) ?? new FenceAgentRecord()))
        {
            return;
        }

        await writer.CommitAndWaitAsync(new Transaction().Put(Tables.FenceAgents, agent, record), ct);
    }
}
