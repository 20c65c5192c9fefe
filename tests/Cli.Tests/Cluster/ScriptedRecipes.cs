using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Cluster;

internal sealed class ScriptedRecipes(ScriptedCluster cluster) : RecipeService.RecipeServiceBase
{
    public override Task<ExpandResponse> Expand(ExpandRequest request, ServerCallContext context) =>
        cluster.ReplyAsync<ExpandResponse>(request);
}
