using Microkernel.Api.Calls;
using Microkernel.Consensus;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;

namespace Microkernel.Api.Operations;

/// <summary>Refuses an operator's word that a node is off while one of its fence devices says "on".</summary>
internal sealed class ConfirmationCheck(
    ClusterTracker tracker, PeerTable peers, PowerGlance glance, KernelContext kernel, IRaftMember? raft = null,
    MemberDirectory? members = null)
{
    /// <summary>A node that is heard is left to the caller, whose refusal cannot be forced.</summary>
    /// <exception cref="Grpc.Core.RpcException">FAILED_PRECONDITION: a device says "on".</exception>
    public async Task RequireNotOnAsync(string node, CancellationToken ct)
    {
        if (peers.Find(node)?.Change.State != PeerState.Heard
            && await kernel.InvokeAsync(() => glance.FindOnAsync(tracker.Current, node, ct)) is { } device)
        {
            throw RiskErrors.Of($"fence device {device} reports that {node} is on, so its services could run twice. "
                + "An outlet also says so after the cords were pulled. Switch it off at that device and repeat");
        }
    }

    /// <summary>The same for the other of two nodes, if this one has no quorum without it.</summary>
    public Task RequireOtherNotOnAsync(CancellationToken ct) =>
        raft?.Status is { HasQuorum: false } status && TakeoverPolicy.Other(status) is { } id
        && members?.Find(id) is { } other
            ? RequireNotOnAsync(other.Name, ct)
            : Task.CompletedTask;
}
