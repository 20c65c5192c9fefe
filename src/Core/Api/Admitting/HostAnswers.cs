using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Api.Admitting;

/// <summary>Answers what a <see cref="NodeSurvey"/> asks about this host.</summary>
internal sealed class HostAnswers(DriverRegistry drivers, TimeProvider time)
{
    /// <summary>Enough for an idle driver to start on a busy host.</summary>
    public static readonly TimeSpan DriverTimeout = TimeSpan.FromSeconds(10);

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
        catch (RpcException e) when (e.StatusCode == StatusCode.DeadlineExceeded)
        {
            const string Unknown = "its driver did not say in time whether it conflicts with anything. Try again";
            return new() { Conflicts = { [request.Resources[0].Name] = Unknown } };
        }
        catch (RpcException)
        {
            // The driver looks for no conflicts, or does not run.
            return new();
        }
    }
}
