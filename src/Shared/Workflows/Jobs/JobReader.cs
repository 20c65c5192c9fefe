using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Lets a job use what recipes use to look at the cluster.</summary>
internal sealed class JobReader(JobCalls calls) : IClusterReader
{
    public Task<IReadOnlyList<V1.Object>> ListAsync(CancellationToken cancellation) => calls.ListAsync();

    public Task<GetStatusResponse> GetStatusAsync(CancellationToken cancellation) => calls.StatusAsync();

    public Task<InstructResourceResponse> InstructAsync(
        InstructResourceRequest request, CancellationToken cancellation) => calls.InstructAsync(request);

    public async Task<T?> AskGuestHostAsync<T>(
        Func<GuestService.GuestServiceClient, CallOptions, AsyncUnaryCall<T>> ask, CancellationToken cancellation)
        where T : class => await calls.ReadAsync((core, options) => ask(new(core), options));
}
