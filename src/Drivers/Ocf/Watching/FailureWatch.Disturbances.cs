using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microsoft.Extensions.Logging;

namespace Microkernel.Drivers.Ocf;

internal sealed partial class FailureWatch
{
    /// <summary>Runs a monitor, and repeats it while a running resource is only disturbed.</summary>
    private async Task<ResourceResult> LookAsync(
        ResourceOperation operation, Func<Task<ResourceResult>> monitor, SystemdUnit? unit, Func<Task>? start)
    {
        WatchedResource? resource;
        lock (_lock)
        {
            resource = _resources.GetValueOrDefault(operation.Resource);
        }

        var signs = TakeSigns(resource);
        var found = await monitor();
        if (found.Outcome == Outcome.Ok || resource is not { WasRunning: true })
        {
            return found;
        }

        resource.WasRunning = false;
        signs |= TakeSigns(resource) | (unit is { IsInactive: true } ? Signs.Stopped : Signs.None);
        // Only a recurring monitor of a managed resource shows that the cluster wants it on this node.
        if (operation.Meta.GetValueOrDefault("interval", "0") == "0"
            || operation.Meta.GetValueOrDefault("is-managed") != "true"
            || !Disturbance.MayPass(operation.Agent, found.Outcome, signs))
        {
            return found;
        }

        LogDisturbed(_logger, operation.Resource);
        return await Disturbance.OutlastAsync(operation, found, RetryAsync, _setup.Time);

        async Task<ResourceResult> RetryAsync()
        {
            if (start is not null && Disturbance.IsOfNetwork(operation.Agent) && _setup.Session.IsActive)
            {
                await start();
            }

            return await monitor();
        }
    }

    private Signs TakeSigns(WatchedResource? resource)
    {
        lock (_lock)
        {
            var signs = resource?.Signs ?? Signs.None;
            resource?.Signs = Signs.None;
            return signs;
        }
    }

    private void OnAddressLost(Subject address)
    {
        lock (_lock)
        {
            foreach (var resource in _resources.Values.Where(resource => !resource.Subjects.Contains(address)))
            {
                resource.Signs |= Signs.NetworkChanged;
            }
        }
    }

    [LoggerMessage(
        303, LogLevel.Warning, "{Resource} seems to be disturbed by work on this host; its monitor waits a few seconds",
        EventName = "Disturbed")]
    private static partial void LogDisturbed(ILogger logger, string resource);
}
