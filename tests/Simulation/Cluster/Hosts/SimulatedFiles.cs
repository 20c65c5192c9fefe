using Grpc.Core;
using Microkernel.Driver.V1;

namespace Simulation.Cluster.Hosts;

/// <summary>A driver's side of Files. What is no longer declared stays, as a file does that was there before.</summary>
internal sealed class SimulatedFiles(SimulatedHost host) : FileService.FileServiceBase
{
    public override Task<PutFileResponse> PutFile(PutFileRequest request, ServerCallContext context)
    {
        if (request.Path.StartsWith(host.ReadOnlyPath ?? "/read-only/", StringComparison.Ordinal))
        {
            return Task.FromResult(new PutFileResponse { Error = "read-only file system" });
        }

        var content = request.Content.ToStringUtf8();
        var isNew = host.Files.GetValueOrDefault(request.Path) != content;
        host.Files[request.Path] = content;
        return Task.FromResult(new PutFileResponse { Written = isNew });
    }

    public override Task<PruneFilesResponse> PruneFiles(PruneFilesRequest request, ServerCallContext context) =>
        Task.FromResult(new PruneFilesResponse());
}
