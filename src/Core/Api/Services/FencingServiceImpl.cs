using Grpc.Core;
using Microkernel.Kernel.Fencing;
using Microkernel.V1;

namespace Microkernel.Api.Services;

/// <summary>Serves the fencing history.</summary>
internal sealed class FencingServiceImpl(FencingHistory history) : FencingService.FencingServiceBase
{
    private const uint LimitDefault = 100;
    private const uint LimitMax = 1000;

    public override async Task<ListFencingsResponse> ListFencings(
        ListFencingsRequest request, ServerCallContext context)
    {
        if (request.Limit > LimitMax)
        {
            throw CallErrors.Invalid($"limit: got {request.Limit}, expected at most {LimitMax}");
        }

        var limit = request.Limit == 0 ? LimitDefault : request.Limit;
        var fencings = await history.ReadAsync(context.CancellationToken);
        return new ListFencingsResponse
        {
            Fencings =
                { fencings.Where(fencing => request.Node is "" || fencing.Node == request.Node).Take((int)limit) },
        };
    }
}
