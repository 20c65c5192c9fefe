using Grpc.Core;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Create;

/// <summary>Lets a recipe read the cluster through a command's connection.</summary>
internal sealed class SessionReader(CommandSession session) : IClusterReader
{
    public Task<IReadOnlyList<V1.Object>> ListAsync(CancellationToken cancellation) =>
        DeclaredObjects.ListAsync(session, null, cancellation);

    public Task<GetStatusResponse> GetStatusAsync(CancellationToken cancellation) =>
        session.ReadStatusAsync("Reading", cancellation);

    public Task<InstructResourceResponse> InstructAsync(
        InstructResourceRequest request, CancellationToken cancellation) =>
        StorageCalls.TryInstructAsync(session, request, cancellation);

    public async Task<ExamineNodeResponse> ExamineAsync(ExamineNodeRequest request, CancellationToken cancellation)
    {
        try
        {
            return await session.ReadAsync(
                "Asking a host",
                (via, options) => new DrillService.DrillServiceClient(via).ExamineNodeAsync(request, options),
                cancellation);
        }
        catch (CommandFailure e)
        {
            throw new RpcException(new Status(StatusCode.Unknown, e.Message));
        }
    }

    public Task ReadAuditAsync(Action<AuditRecord> take, CancellationToken cancellation) => session.Cluster.ReadAsync(
        (via, options) => new AuditService.AuditServiceClient(via).ListAudit(new(), options),
        answer => take(answer.Record), cancellation);

    public async Task<T?> AskGuestHostAsync<T>(
        Func<GuestService.GuestServiceClient, CallOptions, AsyncUnaryCall<T>> ask, CancellationToken cancellation)
        where T : class
    {
        try
        {
            return await session.ReadAsync("Asking a host", (via, options) => ask(new(via), options), cancellation);
        }
        catch (CommandFailure e) when (e.IsUnknownCall)
        {
            return null;
        }
    }
}
