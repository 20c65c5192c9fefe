using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Api.Objects;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Services;

/// <summary>Receives the actions that the leader dispatches to this node.</summary>
internal sealed class NodeServiceImpl(
    LocalNode node, ClusterTracker tracker, FenceDeviceDispatcher devices, TermGuard terms, IQuorum quorum,
    PeerTable peers, DeviceProbe probe, DeviceCheck check, PowerGlance glance, HostAnswers host, AgentInquiry agents,
    KernelContext kernel)
    : NodeService.NodeServiceBase
{
    public override Task<Microkernel.Node.V1.ExecuteResponse> Execute(
        Microkernel.Node.V1.ExecuteRequest request, ServerCallContext context) =>
        kernel.InvokeAsync(() => node.ExecuteAsync(request, context.CancellationToken));

    public override async Task<CheckResponse> Check(CheckRequest request, ServerCallContext context)
    {
        var response = new CheckResponse(await host.OfAsync(request, context.CancellationToken))
        {
            Revision = tracker.Current.Revision,
            Obstacle = quorum.IsStalled ? "waits for its disk" : quorum.HasQuorum ? "" : "has no quorum",
        };
        if (peers.Find(request.Peer)?.Change is { State: not PeerState.Unspecified } peer)
        {
            response.HearsPeer = peer.State == PeerState.Heard;
        }

        // A core whose kernel hangs must not seem to work.
        return await kernel.InvokeAsync(() => response);
    }

    public override async Task<CheckAgentsResponse> CheckAgents(CheckAgentsRequest request, ServerCallContext context)
    {
        var snapshot = await tracker.WaitForAsync(request.Revision, context.CancellationToken);
        return await agents.AnswerAsync(snapshot, request, context.CancellationToken);
    }

    public override async Task<AskDeviceResponse> AskDevice(AskDeviceRequest request, ServerCallContext context)
    {
        var snapshot = await tracker.WaitForAsync(request.Revision, context.CancellationToken);
        var target = CheckTarget.Of(snapshot, request.Level, request.DeviceIndex);
        return await kernel.InvokeAsync(() => request.SkipsQueue
            ? glance.AskAsync(target, context.CancellationToken)
            : probe.AskInTurnAsync(target, context.CancellationToken));
    }

    public override async Task<GetDeviceCheckResponse> GetDeviceCheck(
        GetDeviceCheckRequest request, ServerCallContext context)
    {
        var question = request.Question ?? throw CallErrors.Invalid("question: expected a value");
        var snapshot = await tracker.WaitForAsync(question.Revision, context.CancellationToken);
        var target = CheckTarget.Of(snapshot, question.Level, question.DeviceIndex);
        return new GetDeviceCheckResponse
        {
            Result = await kernel.InvokeAsync(() =>
                check.GetAsync(target, question.Node, question.ReuseAnswer, context.CancellationToken)),
        };
    }

    public override async Task<ShootResponse> Shoot(ShootRequest request, ServerCallContext context)
    {
        await kernel.InvokeAsync(() => terms.Check(request.Term));
        var snapshot = await tracker.WaitForAsync(request.Revision, context.CancellationToken);
        var level = snapshot.Find(Object.SpecOneofCase.FencingLevel, request.Level)
            ?? throw CallErrors.NotFound($"fencing level {request.Level} is not declared");
        if (request.DeviceIndex >= level.FencingLevel.Devices.Count)
        {
            throw CallErrors.Invalid(
                $"device_index: {request.DeviceIndex}: expected less than {level.FencingLevel.Devices.Count}");
        }

        var step = level.FencingLevel.Devices[(int)request.DeviceIndex];
        return await kernel.InvokeAsync(() => devices.ExecuteAsync(snapshot, step, request, context.CancellationToken));
    }
}
