using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Multipath.Daemon;

namespace Microkernel.Drivers.Multipath.Maps;

/// <summary>Makes, tends and removes maps by way of multipathd.</summary>
internal sealed class MapController(MultipathDaemon daemon, MapConfiguration configuration)
{
    private const int RemoveTriesMax = 20;

    private static readonly TimeSpan RemovePause = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan ToolTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>multipathd reads its configuration, and the disks', in the background.</summary>
    private static readonly TimeSpan AppearTimeout = TimeSpan.FromSeconds(30);

    private readonly HostTool _multipath = new("multipath", "multipath-tools", ToolTimeout);

    /// <summary>
    /// Maps, by wwid, whose queueing is as configured again since this driver last took it away, or began.
    /// </summary>
    private readonly HashSet<string> _restored = [];

    public async Task<IReadOnlyList<MapListing>> ListAsync(CancellationToken deadline)
    {
        try
        {
            return MapListing.Parse(await daemon.AskAsync("show maps json", deadline));
        }
        catch (ResourceActionException e) when (e.Result.Outcome == Outcome.FailedHere && !KernelMaps.Any())
        {
            // multipathd does not run, or is not installed, and has left nothing behind.
            return [];
        }
        catch (FormatException e)
        {
            throw new ResourceActionException(e.Message);
        }
    }

    /// <summary>Has the map made, or changed while it is in use.</summary>
    /// <exception cref="ResourceActionException">There is no such disk, or multipathd makes no map of it.</exception>
    public async Task MakeAsync(MapSpec spec, CancellationToken deadline)
    {
        var map = await FindAsync(spec, deadline);
        var isNew = configuration.Write(spec);
        if (map is null)
        {
            // multipathd leaves disks alone that nobody has called multipathed (find_multipaths, multipath.conf(5)).
            await _multipath.RunAsync(deadline, "-a", spec.Wwid);
        }

        if (map is null || isNew)
        {
            await daemon.CommandAsync("reconfigure", deadline);
        }

        map = await AppearAsync(spec, deadline);
        await Udev.SettleAsync(deadline);
        await MaintainAsync(spec, map, reinstate: true, deadline);
    }

    /// <summary>Removes the map; without one it does nothing.</summary>
    /// <exception cref="ResourceActionException">It is in use.</exception>
    public async Task RemoveAsync(MapSpec spec, CancellationToken deadline)
    {
        for (var tries = 1; await FindAsync(spec, deadline) is { } map; tries++)
        {
            if (DiskUse.IsHeld(map.Device))
            {
                throw InUse(map, Holders(map.Device));
            }

            // multipathd refuses while any program has the map open, as udev has for a moment after a write.
            var answer = (await daemon.AskAsync($"remove map {map.Name}", deadline)).Trim();
            if (answer == "ok")
            {
                break;
            }

            if (tries == RemoveTriesMax)
            {
                throw InUse(map, $", probably by a program that has it open (multipathd answered \"{answer}\")");
            }

            await Task.Delay(RemovePause, deadline);
        }

        configuration.Remove(spec);
        await _multipath.RunAsync(deadline, "-w", spec.Wwid);
    }

    /// <summary>
    /// Keeps paths under maintenance out of use; and where the time without paths is over, has what waits for one fail,
    /// so that what uses the disk can be stopped. When there is a path again I/O waits for the next one as
    /// configured: multipathd does not see to that by itself.
    /// </summary>
    public async Task TendAsync(MapSpec spec, MapListing map, bool isLost, CancellationToken deadline)
    {
        await MaintainAsync(spec, map, reinstate: false, deadline);
        if (isLost && map.IsQueueing)
        {
            _restored.Remove(map.Wwid);
            await daemon.CommandAsync($"disablequeueing map {map.Name}", deadline);
        }
        else if (!map.IsQueueing && map.Paths.Any(path => path.IsActive)
            && (spec.Queues || !_restored.Contains(map.Wwid)))
        {
            // One that is configured to fail stays so.
            await daemon.CommandAsync($"restorequeueing map {map.Name}", deadline);
            _restored.Add(map.Wwid);
        }
    }

    private static ResourceActionException InUse(MapListing map, string by) => new(new ResourceResult(
        Outcome.Failed, ResourceState.Started, $"{map.Name} is in use{by}; stop first what uses the disk"));

    private static string Holders(string device) =>
        DiskUse.Holders(device) is { Count: > 0 } holders ? $" by {string.Join(", ", holders)}" : "";

    private async Task MaintainAsync(MapSpec spec, MapListing map, bool reinstate, CancellationToken deadline)
    {
        var left = map.Paths.Where(path => !PathNames.IsMeant(path.Device, spec.Maintenance)).ToList();
        if (reinstate)
        {
            // multipathd no longer checks a path that it was told to fail, and calls it faulty until it is reinstated.
            foreach (var path in left.Where(path => !path.IsActive))
            {
                await daemon.CommandAsync($"reinstate path {path.Device}", deadline);
            }
        }
        // The last path is never taken out: what is asked for is work on one path, not the loss of the disk.
        if (!left.Any(path => path.IsActive || (reinstate && path.IsReady)))
        {
            return;
        }

        foreach (var path in map.Paths.Except(left).Where(path => path.IsActive))
        {
            await daemon.CommandAsync($"fail path {path.Device}", deadline);
        }
    }

    private async Task<MapListing?> FindAsync(MapSpec spec, CancellationToken deadline) =>
        (await ListAsync(deadline)).FirstOrDefault(map => map.Wwid == spec.Wwid);

    private async Task<MapListing> AppearAsync(MapSpec spec, CancellationToken deadline)
    {
        var alias = spec.Settings.GetValueOrDefault("alias");
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(deadline);
        limit.CancelAfter(AppearTimeout);
        try
        {
            while (true)
            {
                if (await FindAsync(spec, limit.Token) is { Paths.Count: > 0 } map
                    && (alias is null || map.Name == alias))
                {
                    return map;
                }

                await Task.Delay(LookInterval, limit.Token);
            }
        }
        catch (OperationCanceledException) when (!deadline.IsCancellationRequested)
        {
            throw new ResourceActionException(new ResourceResult(
                Outcome.Failed, ResourceState.Stopped,
                $"multipathd makes no map of {spec.Wwid}: no disk has that wwid, or a blacklist in multipath.conf has "
                + "it (multipathd show paths)"));
        }
    }
}
