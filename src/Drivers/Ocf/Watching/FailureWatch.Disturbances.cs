using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microsoft.Extensions.Logging;

namespace Microkernel.Drivers.Ocf;

internal sealed partial class FailureWatch
{
    private static readonly TimeSpan LinkInterval = TimeSpan.FromSeconds(1);

    /// <summary>Whether a resource's address is missing only because its interface has no link.</summary>
    public bool AwaitsLink(string resource) => Find(resource) is { AwaitsLink: true };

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
        if (found.Outcome == Outcome.Ok)
        {
            resource?.Link = ServiceAddress.Of(operation.Agent, operation.Parameters)?.FindLink();
        }

        if (found.Outcome == Outcome.Ok || resource is not { WasRunning: true })
        {
            return found;
        }

        // Only a recurring monitor of a managed resource shows that the cluster wants it on this node.
        var isWanted = operation.Meta.GetValueOrDefault("interval", "0") != "0"
            && operation.Meta.GetValueOrDefault("is-managed") == "true";

        // Network managers remove addresses with the link. A failure would stop the group if no host had one.
        if (isWanted && (resource.AwaitsLink || IsUnplugged(resource.Link)))
        {
            _ = AwaitLinkAsync(resource, ServiceAddress.Of(operation.Agent, operation.Parameters));
            return new ResourceResult(Outcome.Ok, ResourceState.Started);
        }

        resource.WasRunning = false;
        signs |= TakeSigns(resource) | (unit is { IsInactive: true } ? Signs.Stopped : Signs.None);
        if (!isWanted || !Disturbance.MayPass(operation.Agent, found.Outcome, signs))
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

    private static bool IsUnplugged(string? link)
    {
        try
        {
            return link is not null && new Cables() is var cables && cables.IsSwitchedOn(link) && !cables.HasLink(link);
        }
        catch (IOException)
        {
            return false;
        }
    }

    /// <summary>Asks for the monitor that puts the address back as soon as the host is in its network again.</summary>
    private async Task AwaitLinkAsync(WatchedResource resource, ServiceAddress? address)
    {
        lock (_lock)
        {
            resource.Signs |= Signs.NetworkChanged;
            if (resource.AwaitsLink)
            {
                return;
            }

            resource.AwaitsLink = true;
        }

        while (IsUnplugged(resource.Link) && !resource.Forgotten.IsCancellationRequested)
        {
            await Task.Delay(LinkInterval, _setup.Time);
        }

        // The host's own address may have to come from DHCP, through a port that its switch still blocks.
        var returned = _setup.Time.GetTimestamp();
        while (address?.FindLink() is null && _setup.Time.GetElapsedTime(returned) < Carriers.SteadyAfter)
        {
            await Task.Delay(LinkInterval, _setup.Time);
        }

        resource.AwaitsLink = false;
        Report(resource, $"{resource.Link} has a link again");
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
