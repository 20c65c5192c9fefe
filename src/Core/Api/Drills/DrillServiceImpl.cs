using Grpc.Core;
using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.V1;

namespace Microkernel.Api.Drills;

/// <summary>
/// Passes each call of a drill to the node that it is for: to its sidecar, or to its drivers where secrets are needed.
/// </summary>
internal sealed class DrillServiceImpl(
    DrillRouter drills, DrillDriverChecks driverChecks, ClusterTracker tracker, IQuorum quorum, KernelContext kernel)
    : DrillService.DrillServiceBase
{
    public override Task<GetDrillResponse> GetDrill(GetDrillRequest request, ServerCallContext context)
    {
        var snapshot = tracker.Current;
        return Task.FromResult(new GetDrillResponse
        {
            Report = snapshot.Drill,
            Basis = DrillInputs.Of(snapshot, quorum),
            Examiner = DrillInputs.Examiner(snapshot) ?? "",
            Voters = { snapshot.Members.Keys.Where(quorum.Votes).Order(StringComparer.Ordinal) },
        });
    }

    public override Task<RunDrillResponse> RunDrill(RunDrillRequest request, ServerCallContext context) =>
        drills.RunAsync(request, context.CancellationToken);

    public override Task<CheckAgentResponse> CheckAgent(CheckAgentRequest request, ServerCallContext context) =>
        drills.OnAsync(
            request.Node, (other, options) => other.CheckAgentAsync(request, options),
            () => kernel.InvokeAsync(() => driverChecks.AskAgentAsync(request, context.CancellationToken)),
            context.CancellationToken);

    public override Task<CheckFenceStepResponse> CheckFenceStep(
        CheckFenceStepRequest request, ServerCallContext context) => drills.OnAsync(
        request.Node, (other, options) => other.CheckFenceStepAsync(request, options),
        () => kernel.InvokeAsync(() => driverChecks.AskDeviceAsync(request, context.CancellationToken)),
        context.CancellationToken);

    public override Task<ExamineNodeResponse> ExamineNode(ExamineNodeRequest request, ServerCallContext context) =>
        drills.ToSidecarAsync(
            request.Node, (client, options) => client.ExamineNodeAsync(request, options), context.CancellationToken);

    public override Task<StartHostCommandResponse> StartHostCommand(
        StartHostCommandRequest request, ServerCallContext context) =>
        drills.ToSidecarAsync(request.Node, (client, options) => client.StartHostCommandAsync(
            request, options), context.CancellationToken);

    public override Task<GetHostCommandResponse> GetHostCommand(
        GetHostCommandRequest request, ServerCallContext context) =>
        drills.ToSidecarAsync(
            request.Node, (client, options) => client.GetHostCommandAsync(request, options), context.CancellationToken);
}
