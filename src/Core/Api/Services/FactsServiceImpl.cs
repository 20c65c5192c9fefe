using Grpc.Core;
using Microkernel.Api.StatusReporting;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;

namespace Microkernel.Api.Services;

/// <summary>Answers what agents on this node ask about the cluster.</summary>
internal sealed class FactsServiceImpl(
    KernelContext kernel, AttributeWriter attributes, ClusterTracker tracker, IQuorum quorum, PeerTable peers,
    NodeIdentity self) : FactsService.FactsServiceBase
{
    public override async Task<GetFactsResponse> GetFacts(GetFactsRequest request, ServerCallContext context)
    {
        // Asked before the snapshot is taken, which then has all of these changes.
        var taken = await kernel.InvokeAsync(() => Task.FromResult(attributes.StoredOf(request.Driver)));
        var snapshot = tracker.Current;
        var quorate = quorum.HasQuorum;
        return new GetFactsResponse
        {
            Quorate = quorate,
            Maintenance = snapshot.Cluster.Maintenance,
            FencingEnabled = snapshot.Cluster.FencingEnabled,
            AttributesTaken = taken,
            ObjectsRevision = snapshot.ObjectsRevision,
            Hosts = { AgentFacts.Hosts(snapshot, quorate, IsHeard) },
            Resources = { request.WithResources ? AgentFacts.Resources(snapshot, self.Node) : [] },
        };
    }

    private bool IsHeard(string node) => node == self.Node || peers.Find(node) is { Change.State: PeerState.Heard };
}
