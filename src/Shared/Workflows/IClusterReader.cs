using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The calls by which a recipe looks at the cluster.</summary>
public interface IClusterReader
{
    Task<IReadOnlyList<V1.Object>> ListAsync(CancellationToken cancellation);

    Task<GetStatusResponse> GetStatusAsync(CancellationToken cancellation);

    /// <summary>Puts a question to a resource's agent on one node.</summary>
    Task<InstructResourceResponse> InstructAsync(InstructResourceRequest request, CancellationToken cancellation);

    /// <summary>Asks a node's drill sidecar about its host.</summary>
    /// <exception cref="RpcException">It gives no answer.</exception>
    Task<ExamineNodeResponse> ExamineAsync(ExamineNodeRequest request, CancellationToken cancellation) =>
        throw new RpcException(new Status(StatusCode.Unimplemented, "this caller cannot examine hosts"));

    /// <summary>Passes each record of the audit trail to an action, the oldest first.</summary>
    Task ReadAuditAsync(Action<AuditRecord> take, CancellationToken cancellation) =>
        throw new RpcException(new Status(StatusCode.Unimplemented, "this caller cannot read the audit trail"));

    /// <summary>Calls a node's libvirt driver; the answer is null if the node has none.</summary>
    Task<T?> AskGuestHostAsync<T>(
        Func<GuestService.GuestServiceClient, CallOptions, AsyncUnaryCall<T>> ask, CancellationToken cancellation)
        where T : class => Task.FromResult<T?>(null);
}
