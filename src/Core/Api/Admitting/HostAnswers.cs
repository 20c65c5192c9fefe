using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Api.Admitting;

/// <summary>Answers what a <see cref="NodeSurvey"/> asks about this host.</summary>
internal sealed class HostAnswers(DriverRegistry drivers, TimeProvider time)
{
    /// <summary>A core whose answer is late counts as silent.</summary>
    private static readonly TimeSpan DriverTimeout = TimeSpan.FromSeconds(1);

    public async Task<CheckResponse> OfAsync(CheckRequest request, CancellationToken ct)
    {
        var response = new CheckResponse
        {
            HostAddresses = { request.WithAddresses ? HostAddresses.Read() : [] },
            AllAddresses = { request.WithAddresses ? HostAddresses.All() : [] },
        };
        var asked =
            from resource in request.Declarations
            group resource by drivers.ActiveFor(resource.Agent) into ofDriver
            where ofDriver.Key is not null
            select AskAsync(ofDriver.Key, new() { Resources = { ofDriver } }, ct);
        foreach (var found in await Task.WhenAll(asked))
        {
            response.Conflicts.MergeFrom(found.Conflicts);
            response.TakenAddresses.MergeFrom(found.TakenAddresses);
        }

        return response;
    }

    private async Task<FindConflictsResponse> AskAsync(
        DriverConnection driver, FindConflictsRequest request, CancellationToken ct)
    {
        try
        {
            return await driver.Resources.FindConflictsAsync(
                request, deadline: time.DeadlineAfter(DriverTimeout), cancellationToken: ct);
        }
        catch (RpcException)
        {
            // A driver that cannot tell has no objection.
            return new();
        }
    }
}
