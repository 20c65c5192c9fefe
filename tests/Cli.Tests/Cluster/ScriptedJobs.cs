using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Cluster;

internal sealed class ScriptedJobs(ScriptedCluster cluster) : JobService.JobServiceBase
{
    public override Task<StartJobResponse> StartJob(StartJobRequest request, ServerCallContext context) =>
        cluster.ReplyAsync<StartJobResponse>(request);
}
