using System.Collections.Concurrent;
using Microkernel.Core.Drivers.Swapping;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;

namespace Microkernel.Core.Drivers.Supervision;

/// <summary>
/// Starts the drivers that the manifest directory names, and starts them again when they end. They live on when this
/// core ends; the next one finds them.
/// </summary>
internal sealed partial class DriverSupervisor(
    SupervisorOptions options, DriverRegistry registry, DriverLauncher launcher, DriverSwapper swapper,
    DriverMetrics metrics, DriverEvents events, KernelContext context, TimeProvider time,
    ILogger<DriverSupervisor> logger) : Controller
{
    // The passes run outside the kernel's context, and the API reads these meanwhile.
    private readonly ConcurrentDictionary<string, SupervisedDriver> _drivers = new();
    private readonly ConcurrentDictionary<string, (DateTime Written, string Problem)> _read = new();

    /// <summary>The manifest of a driver; null when the core does not watch over it.</summary>
    public DriverManifest? ManifestOf(string driver) => _drivers.GetValueOrDefault(driver)?.Manifest;

    /// <summary>What is wrong with a driver that is watched over, for people; empty when nothing is.</summary>
    public string ProblemOf(string driver)
    {
        var file = Path.Combine(options.ManifestDirectory, driver + ".yaml");
        return _read.TryGetValue(file, out var read) && read.Problem.Length > 0
            ? read.Problem
            : _drivers.GetValueOrDefault(driver)?.Problem ?? "";
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        await context.OffloadAsync(() =>
        {
            ReadManifests();
            foreach (var driver in _drivers.Values)
            {
                driver.Poll(ct);
            }
        });

        // Where systemd runs the drivers there is nothing to look for but a first manifest.
        return options.LookInterval * (_drivers.IsEmpty ? 8 : 1);
    }

    private void ReadManifests()
    {
        var files = Directory.Exists(options.ManifestDirectory)
            ? Directory.EnumerateFiles(options.ManifestDirectory, "*.yaml").ToHashSet()
            : [];
        foreach (var file in files)
        {
            var written = File.GetLastWriteTimeUtc(file);
            if (_read.TryGetValue(file, out var known) && known.Written == written)
            {
                continue;
            }

            _read[file] = (written, Read(file));
        }
        foreach (var gone in _read.Keys.Except(files).ToList())
        {
            _read.TryRemove(gone, out _);
            // Nobody said that it shall end: it is let go, not killed.
            if (_drivers.TryRemove(Path.GetFileNameWithoutExtension(gone), out var driver))
            {
                LogLetGo(logger, driver.Manifest.Name);
            }
        }
    }

    private string Read(string file)
    {
        try
        {
            var manifest = DriverManifestReader.Read(file);
            var driver = _drivers.GetOrAdd(manifest.Name, _ => new SupervisedDriver(
                manifest, new VersionInCharge(Path.Combine(options.VersionDirectory, manifest.Name)), registry,
                launcher, swapper, metrics, events, context, time, logger));
            driver.Manifest = manifest;
            return "";
        }
        catch (DriverManifestException e)
        {
            // The last good one stays in force.
            LogBadManifest(logger, e.Message);
            return e.Message;
        }
    }

    [LoggerMessage(1032, LogLevel.Error, "A driver manifest is not used, the last good one stays in force: {Problem}",
        EventName = "DriverManifestRefused")]
    private static partial void LogBadManifest(ILogger logger, string problem);

    [LoggerMessage(1033, LogLevel.Warning,
        "The manifest of driver {Name} was removed: the driver keeps running, but is not restarted if it exits",
        EventName = "DriverLetGo")]
    private static partial void LogLetGo(ILogger logger, string name);
}
