using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.HostHealth;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Services;

/// <summary>Receives the actions that the leader dispatches to this node.</summary>
internal sealed class NodeServiceImpl(
    LocalNode node, ClusterTracker tracker, FenceDeviceClient deviceClient, UnfencedDevices unfenced, NodeIdentity self,
    TermGuard terms, IQuorum quorum, PeerTable peers) : NodeService.NodeServiceBase
{
    public override Task<Microkernel.Node.V1.ExecuteResponse> Execute(
        Microkernel.Node.V1.ExecuteRequest request, ServerCallContext context) =>
        node.ExecuteAsync(request, context.CancellationToken);

    public override Task<CheckResponse> Check(CheckRequest request, ServerCallContext context)
    {
        var response = new CheckResponse
        {
            Revision = tracker.Current.Revision,
            Obstacle = quorum.IsStalled ? "waits for its disk" : quorum.HasQuorum ? "" : "has no quorum",
            HostAddresses = { request.WithAddresses ? HostAddresses.Read() : [] },
        };
        if (peers.Find(request.Peer)?.Change is { State: not PeerState.Unspecified } peer)
        {
            response.HearsPeer = peer.State == PeerState.Heard;
        }

        return Task.FromResult(response);
    }

    public override async Task<ShootResponse> Shoot(ShootRequest request, ServerCallContext context)
    {
        terms.Check(request.Term);
        var snapshot = await tracker.WaitForAsync(request.Revision, context.CancellationToken);
        var level = snapshot.Find(Object.SpecOneofCase.FencingLevel, request.Level)
            ?? throw CallErrors.NotFound($"fencing level {request.Level} is not declared");
        if (request.DeviceIndex >= level.FencingLevel.Devices.Count)
        {
            throw CallErrors.Invalid(
                $"device_index: {request.DeviceIndex}: expected less than {level.FencingLevel.Devices.Count}");
        }

        var step = level.FencingLevel.Devices[(int)request.DeviceIndex];
        var token = new FencingToken { Term = request.Term, Step = request.Step };
        if (!request.PowerOn)
        {
            var taken = await deviceClient.TakeAsync(
                snapshot, request.Target, step, request.OperationId, token, context.CancellationToken);
            return new ShootResponse { Succeeded = taken.Succeeded, Reason = taken.Reason, Advisory = taken.Advisory };
        }
        var answer = await deviceClient.UseAsync(
            snapshot, request.Target, step, FenceAction.On, request.OperationId, token, context.CancellationToken);
        if (request.Target == self.Node && answer.Succeeded)
        {
            unfenced.Add(step.Device, UnfencingPolicy.Fingerprint(snapshot, self.Node, step));
        }

        return new ShootResponse { Succeeded = answer.Succeeded, Reason = answer.Reason, Duration = answer.Duration };
    }
}
