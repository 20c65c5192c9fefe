using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.V1;

namespace Microkernel.Api.Jobs;

/// <summary>Passes recipes to the jobs sidecar.</summary>
internal sealed class RecipeServiceImpl(JobsSidecar sidecar) : RecipeService.RecipeServiceBase
{
    public override async Task<ExpandResponse> Expand(ExpandRequest request, ServerCallContext context)
    {
        RequestLimits.Check(request);
        return await new RecipeService.RecipeServiceClient(sidecar.Invoker)
            .ExpandAsync(request, cancellationToken: context.CancellationToken);
    }
}
