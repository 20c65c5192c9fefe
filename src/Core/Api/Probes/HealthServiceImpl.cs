using Grpc.Core;
using Grpc.Health.V1;
using Microkernel.Api.Calls;
using Microkernel.Kernel.State;
using Serving = Grpc.Health.V1.HealthCheckResponse.Types.ServingStatus;

namespace Microkernel.Api.Probes;

/// <summary>
/// The health protocol of gRPC, for load balancers and orchestrators: the core itself, named by an empty text, serves
/// as long as it answers; "quorum" serves while changes can be made through this node.
/// </summary>
internal sealed class HealthServiceImpl(IQuorum quorum, TimeProvider time) : Health.HealthBase
{
    /// <summary>Name under which the quorum is asked for.</summary>
    public const string Quorum = "quorum";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    public override Task<HealthCheckResponse> Check(HealthCheckRequest request, ServerCallContext context) =>
        StatusOf(request.Service) is { } status
            ? Task.FromResult(new HealthCheckResponse { Status = status })
            : throw CallErrors.NotFound($"service: '{request.Service}': expected an empty text or '{Quorum}'");

    public override async Task Watch(
        HealthCheckRequest request, IServerStreamWriter<HealthCheckResponse> responseStream, ServerCallContext context)
    {
        Serving? last = null;
        while (true)
        {
            // The protocol wants an unknown service to be watched too: it may come into being.
            var now = StatusOf(request.Service) ?? Serving.ServiceUnknown;
            if (now != last)
            {
                await responseStream.SendAsync(new HealthCheckResponse { Status = now }, context.CancellationToken);
            }

            last = now;
            await Task.Delay(PollInterval, time, context.CancellationToken);
        }
    }

    private Serving? StatusOf(string service) => service switch
    {
        "" => Serving.Serving,
        Quorum => quorum.HasQuorum ? Serving.Serving : Serving.NotServing,
        _ => null,
    };
}
