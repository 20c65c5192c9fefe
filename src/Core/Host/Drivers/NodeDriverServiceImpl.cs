using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Alerts;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Api.Objects;
using Microkernel.Api.Operations;
using Microkernel.Core.Drivers.Swapping;
using Microkernel.Core.Machine;
using Microkernel.Model.History;
using Microkernel.V1;
using Client = Microkernel.V1.NodeDriverService.NodeDriverServiceClient;

namespace Microkernel.Core.Drivers;

/// <summary>Serves what concerns one node's drivers and core, on that node or by passing it there.</summary>
internal sealed class NodeDriverServiceImpl(
    NodeForwarder forwarder, DriverDetails details, NodeAgentCatalogue agents, SwapTargets targets,
    DriverSwapper swapper, CoreUpgrade upgrade,
    AgentCommandRunner commandRunner, AlertReceivers alerts)
    : NodeDriverService.NodeDriverServiceBase
{
    private static readonly TimeSpan DrainMin = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan DrainMax = TimeSpan.FromHours(1);

    public override Task<GetDriverResponse> GetDriver(GetDriverRequest request, ServerCallContext context) =>
        forwarder.OnAsync(
            request.Node, other => new Client(other).GetDriverAsync(request, LimitsOf(context)),
            () => details.DescribeAsync(request.Driver, context.CancellationToken));

    public override Task<GetAgentResponse> GetAgent(GetAgentRequest request, ServerCallContext context) =>
        forwarder.OnAsync(
            request.Node, other => new Client(other).GetAgentAsync(request, LimitsOf(context)),
            () => agents.DescribeAsync(request.Agent, context.CancellationToken));

    public override Task<GetHostLoadResponse> GetHostLoad(GetHostLoadRequest request, ServerCallContext context) =>
        forwarder.OnAsync(
            request.Node, other => new Client(other).GetHostLoadAsync(request, LimitsOf(context)),
            () => Task.FromResult(HostLoad.Read()));

    public override Task<TestAlertResponse> TestAlert(TestAlertRequest request, ServerCallContext context) =>
        forwarder.OnAsync(
            request.Node, other => new Client(other).TestAlertAsync(request, LimitsOf(context)),
            async () => new() { Tests = { await alerts.TestAsync(request.Alert, context.CancellationToken) } });

    public override Task<UpgradeCoreResponse> UpgradeCore(UpgradeCoreRequest request, ServerCallContext context) =>
        forwarder.OnAsync(
            request.Node, other => new Client(other).UpgradeCoreAsync(request, LimitsOf(context)),
            () => upgrade.BeginAsync(request.Program, EndOf(context), context.CancellationToken));

    public override Task<SwapDriverResponse> SwapDriver(SwapDriverRequest request, ServerCallContext context) =>
        forwarder.OnAsync(
            request.Node, other => new Client(other).SwapDriverAsync(request, LimitsOf(context)),
            () => SwapAsync(request, context));

    /// <summary>Ends when the call has been audited and answered, or has broken off.</summary>
    private static Task EndOf(ServerCallContext context)
    {
        var end = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        context.GetHttpContext().Response.OnCompleted(() => Task.FromResult(end.TrySetResult()));
        return end.Task;
    }

    private static CallOptions LimitsOf(ServerCallContext context) =>
        new(deadline: context.Deadline, cancellationToken: context.CancellationToken);

    private async Task<SwapDriverResponse> SwapAsync(SwapDriverRequest request, ServerCallContext context)
    {
        var drain = request.DrainTimeout?.ToTimeSpan();
        if (drain is { } given && (given < DrainMin || given > DrainMax))
        {
            throw new RpcException(new Status(
                StatusCode.InvalidArgument, $"drain_timeout: got {given.TotalSeconds} s, expected 1 s to 1 h"));
        }

        var (target, manifest) = targets.Find(request.Driver, request.Target);
        var result = await swapper.SwapAsync(
            request.Driver, target, manifest, onlyNewer: false, drain, context.CancellationToken);
        var response = new SwapDriverResponse { Swapped = result.Swapped, Reason = result.Reason };
        response.Steps.Add(result.Steps.Select(step => new SwapDriverStep
        {
            Name = step.Name,
            Detail = step.Detail,
            Duration = step.Duration.ToDuration(),
        }));
        if (result.Swapped)
        {
            response.Remarks.Add(SwapTargets.Remarks(request.Driver, target, manifest));
        }

        return response;
    }

    public override async Task<InstructResourceResponse> InstructResource(
        InstructResourceRequest request, ServerCallContext context)
    {
        var role = Caller.Of(context).Role;
        AdminCommands.Authorize(request, role);
        if (request.Command != ManualActionPolicy.Command || AdminCommands.IsAdmin(role))
        {
            return await InstructEachAsync(request, context.CancellationToken);
        }

        request.Arguments["trace"] = "false";
        var response = await InstructEachAsync(request, context.CancellationToken);
        response.Reason = AgentOutputs.Withhold(response.Reason);
        return response;
    }

    private async Task<InstructResourceResponse> InstructEachAsync(
        InstructResourceRequest request, CancellationToken ct)
    {
        if (request.NextNodes.Count == 0)
        {
            return await InstructAsync(request, ct);
        }

        List<string> nodes = [request.Node, .. request.NextNodes];
        // A wrong name is refused before any node has acted.
        nodes.ForEach(node => forwarder.Other(node));
        for (var index = 0; ; index++)
        {
            var one = new InstructResourceRequest(request) { Node = nodes[index] };
            one.NextNodes.Clear();
            var response = await InstructAsync(one, CancellationToken.None);
            response.NextNodesInstructed = (uint)index;
            if (!response.Succeeded || index == nodes.Count - 1)
            {
                return response;
            }
        }
    }

    private Task<InstructResourceResponse> InstructAsync(InstructResourceRequest request, CancellationToken ct) =>
        forwarder.UnlessOfflineAsync(
            request.Node,
            end => forwarder.OnAsync(
                request.Node, other => new Client(other).InstructResourceAsync(request, cancellationToken: end),
                () => commandRunner.InstructAsync(request)),
            ct);
}
