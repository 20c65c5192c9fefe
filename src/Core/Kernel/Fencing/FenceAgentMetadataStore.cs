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
    public async Task LearnAsync(string agent, CancellationToken ct)
    {
        if (drivers.Active(Capability.Fencing) is not { } driver)
        {
            return;
        }

        try
        {
            var answer = await driver.Control.DescribeAgentAsync(
                new DescribeAgentRequest { Agent = "fence:" + agent }, deadline: time.DeadlineAfter(CallTimeout),
                cancellationToken: ct);
            await KeepAsync(agent, answer.Agent, ct);
        }
        catch (RpcException) when (!ct.IsCancellationRequested)
        {
            // It is asked again with the next check of the device.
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
