using System.Net.Sockets;
using Microkernel.Driver;
using Microkernel.Drivers.Xen.Domains;
using Microkernel.Drivers.Xen.Events;
using Microkernel.Drivers.Xen.Migration;
using Microkernel.Drivers.Xen.Toolstack;
using Microsoft.Extensions.Logging;

namespace Microkernel.Drivers.Xen;

/// <summary>The agents of this driver, with the watch over the domains that they have started.</summary>
internal static partial class XenAgents
{
    /// <summary>xenstore tells of every end; what a domain uses is asked for this often.</summary>
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(15);

    /// <summary>Makes the agents and begins to watch what an earlier instance started.</summary>
    /// <param name="setup">The host's.</param>
    /// <param name="stateDirectory">Where the names of started domains are kept; gone at each boot.</param>
    /// <param name="transport">The way to other hosts.</param>
    /// <param name="capacity">What this host has for guests.</param>
    public static IAgentClass<IResourceAgent> Create(
        DriverSetup setup, string stateDirectory, MigrationTransport transport, HostCapacity capacity)
    {
        var names = new DomainNames(stateDirectory);
        var crashes = new Crashes();
        var watch = new ResourceWatch<string>(setup.State, LookInterval, async (name, token) =>
        {
            var domain = await DomainView.OfAsync(name, token);
            if (domain.Entry is { } entry)
            {
                crashes.Note(entry);
            }

            return domain.ToResult();
        });
        foreach (var resource in names.Resources)
        {
            watch.Set(resource, names.Started(resource)!);
        }

        watch.Wake();
        // These live as long as the process.
        _ = new HealthWatch(setup.State, TimeSpan.FromMinutes(1), () => Xl.Tool.Problem ?? Dom0Problem());
        var facts = new HypervisorFacts(setup.State, watch, crashes, capacity);
        _ = FollowAsync(watch, facts, setup.Loggers.CreateLogger("Microkernel.Drivers.Xen"));
        return new FixedAgentClass<IResourceAgent>(
            "xen", new DomainAgent(watch, names, facts, transport, setup.Session));
    }

    private static string? Dom0Problem() => Directory.Exists("/proc/xen") && File.Exists("/proc/xen/privcmd")
        ? null
        : "this host is no dom0 of Xen, or its tools are not started: boot the hypervisor, and start xencommons or xen";

    private static async Task FollowAsync(ResourceWatch<string> watch, HypervisorFacts facts, ILogger logger)
    {
        while (true)
        {
            try
            {
                using var events = await XenstoreEvents.ListenAsync(CancellationToken.None);
                for (Task next = events.NextAsync(CancellationToken.None); ;)
                {
                    await facts.RefreshAsync(CancellationToken.None);
                    await next.WaitAsync(LookInterval).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                    if (next.IsCompleted)
                    {
                        await next;
                        next = events.NextAsync(CancellationToken.None);
                        watch.Wake();
                    }
                }
            }
            catch (Exception e) when (e is SocketException or IOException or ResourceActionException)
            {
                LogDeaf(
                    logger, LookInterval.TotalSeconds, e is SocketException ? "xenstored does not run" : e.Message);
            }
            await Task.Delay(LookInterval);
        }
    }

    [LoggerMessage(1, LogLevel.Warning,
        "Xen does not report domains that end, which are now seen after {Seconds} s only: {Problem}",
        EventName = "XenstoreSilent")]
    private static partial void LogDeaf(ILogger logger, double seconds, string problem);
}
