using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Calls this node's core. A failure is a <see cref="ResourceActionException"/>.</summary>
internal sealed class CoreClient(IDriverSession session)
{
    private const int TriesMax = 5;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    public Task<GetFactsResponse> FactsAsync(CancellationToken ended) => CallAsync(
        (core, options) => new FactsService.FactsServiceClient(core)
            .GetFactsAsync(new() { WithResources = true }, options).ResponseAsync,
        ended);

    public async Task<IReadOnlyList<Guest>> ListGuestsAsync(CancellationToken ended) => (await CallAsync(
        (core, options) => new GuestService.GuestServiceClient(core).ListGuestsAsync(new(), options).ResponseAsync,
        ended)).Guests;

    public Task StartJobAsync(JobSpec spec, CancellationToken ended) => CallAsync(
        (core, options) => new JobService.JobServiceClient(core)
            .StartJobAsync(new() { Spec = spec }, options).ResponseAsync,
        ended);

    /// <summary>It waits for the resource's turn, so only the caller limits it.</summary>
    public Task<InstructResourceResponse> InstructAsync(InstructResourceRequest request, CancellationToken ended) =>
        CallAsync(
            (core, _) => new NodeDriverService.NodeDriverServiceClient(core)
                .InstructResourceAsync(request, cancellationToken: ended).ResponseAsync,
            ended);

    /// <summary>Does what "mkctl disable" does, for a guest that is given by its name in libvirt.</summary>
    public Task DisableAsync(string guest, CancellationToken ended) => CallAsync(
        async (core, options) =>
        {
            for (var attempt = 1; ; attempt++)
            {
                try
                {
                    return await DisableAsync(guest, new ObjectService.ObjectServiceClient(core), options);
                }
                catch (RpcException e) when (e.StatusCode == StatusCode.Aborted && attempt < TriesMax)
                {
                    // Somebody else has changed it meanwhile.
                }
            }
        },
        ended);

    private static async Task<ApplyResponse?> DisableAsync(
        string guest, ObjectService.ObjectServiceClient objects, CallOptions options)
    {
        var declared = (await objects.ListAsync(new() { Kind = "Resource" }, options)).Objects.FirstOrDefault(one =>
            one.Resource.Agent == LibvirtCatalogue.Domain.Name
            && (one.Resource.InstanceName is [_, ..] name ? name : one.Metadata.Name) == guest);
        if (declared is null || declared.Resource.TargetRole == TargetRole.Stopped)
        {
            return null;
        }

        declared.Resource.TargetRole = TargetRole.Stopped;

        // The guest is off already, so what depends on it has lost it either way.
        return await objects.ApplyAsync(new() { Objects = { declared }, Force = true }, options);
    }

    private async Task<T> CallAsync<T>(Func<CallInvoker, CallOptions, Task<T>> call, CancellationToken ended)
    {
        using var channel = DriverSocketChannel.Open(session.CoreSocket);
        try
        {
            return await call(
                channel.CreateCallInvoker(), new(deadline: DateTime.UtcNow + Patience, cancellationToken: ended));
        }
        catch (RpcException e)
        {
            ended.ThrowIfCancellationRequested();
            throw new ResourceActionException($"the core has answered {e.StatusCode}: {e.Status.Detail}", e);
        }
    }
}
