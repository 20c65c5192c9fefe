using Grpc.Core;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Jobs;

/// <summary>Expands recipes by what this node's core answers.</summary>
internal sealed class RecipeGrpcService(CoreChannel core) : RecipeService.RecipeServiceBase, IClusterReader
{
    public override Task<ExpandResponse> Expand(ExpandRequest request, ServerCallContext context) =>
        RecipeBook.ExpandAsync(request, this, context.CancellationToken);

    public async Task<IReadOnlyList<V1.Object>> ListAsync(CancellationToken cancellation) =>
        (await new ObjectService.ObjectServiceClient(core.Invoker)
            .ListAsync(new(), cancellationToken: cancellation)).Objects;

    public async Task<GetStatusResponse> GetStatusAsync(CancellationToken cancellation) =>
        await new ClusterService.ClusterServiceClient(core.Invoker)
            .GetStatusAsync(new(), cancellationToken: cancellation);

    public async Task<InstructResourceResponse> InstructAsync(
        InstructResourceRequest request, CancellationToken cancellation) =>
        await new NodeDriverService.NodeDriverServiceClient(core.Invoker)
            .InstructResourceAsync(request, cancellationToken: cancellation);

    public async Task<ExamineNodeResponse> ExamineAsync(ExamineNodeRequest request, CancellationToken cancellation) =>
        await new DrillService.DrillServiceClient(core.Invoker)
            .ExamineNodeAsync(request, cancellationToken: cancellation);

    public async Task ReadAuditAsync(Action<AuditRecord> take, CancellationToken cancellation)
    {
        using var call = new AuditService.AuditServiceClient(core.Invoker)
            .ListAudit(new(), cancellationToken: cancellation);
        await foreach (var answer in call.ResponseStream.ReadAllAsync(cancellation))
        {
            take(answer.Record);
        }
    }

    public async Task<T?> AskGuestHostAsync<T>(
        Func<GuestService.GuestServiceClient, CallOptions, AsyncUnaryCall<T>> ask, CancellationToken cancellation)
        where T : class
    {
        try
        {
            return await ask(new(core.Invoker), new CallOptions(cancellationToken: cancellation));
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.Unimplemented)
        {
            return null;
        }
        catch (RpcException e) when (e.StatusCode is StatusCode.InvalidArgument or StatusCode.FailedPrecondition)
        {
            throw GuestHardware.MistakeOf(e.Status.Detail);
        }
    }
}
