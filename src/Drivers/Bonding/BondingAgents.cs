using System.Net.NetworkInformation;
using System.Net.Sockets;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Bonding.Catalogue;
using Microkernel.Drivers.Bonding.Kernel;
using Microkernel.Drivers.Bonding.Settings;
using Microkernel.Drivers.Bonding.Watching;
using Microsoft.Extensions.Logging;

namespace Microkernel.Drivers.Bonding;

/// <summary>The agents of this driver, with the watch over what they have started.</summary>
internal static partial class BondingAgents
{
    /// <summary>The kernel tells of every change; this is for one that was missed.</summary>
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(10);

    /// <summary>Makes the agents and begins to watch what an earlier instance started.</summary>
    /// <param name="setup">The host's.</param>
    /// <param name="stateDirectory">Where it is remembered what is started; gone at each boot.</param>
    public static IAgentClass<IResourceAgent> Create(DriverSetup setup, string stateDirectory)
    {
        var started = new StartedResources(stateDirectory);
        var watch = new ResourceWatch<InterfaceSettings>(
            setup.State, LookInterval, (settings, _) => Task.FromResult(InterfaceStatus.Of(settings).ToResult()));
        foreach (var resource in started.Resources)
        {
            watch.Set(resource, started.Find(resource)!);
        }

        watch.Wake();
        // These live as long as the process.
        _ = new BondingMetrics(watch);
        _ = new HealthWatch(setup.State, TimeSpan.FromMinutes(1), () => IpRoute.Ip.Problem ?? NamespaceProblem());
        _ = ListenAsync(watch, setup.Loggers.CreateLogger("Microkernel.Drivers.Bonding"));
        return new FixedAgentClass<IResourceAgent>(
            "bonding",
            new InterfaceAgent(InterfaceKind.Bond, BondCatalogue.Agent, watch, started, setup.Session),
            new InterfaceAgent(InterfaceKind.Bridge, BridgeCatalogue.Agent, watch, started, setup.Session),
            new InterfaceAgent(InterfaceKind.Vlan, VlanCatalogue.Agent, watch, started, setup.Session));
    }

    private static string? NamespaceProblem() =>
        NetworkInterface.GetAllNetworkInterfaces().All(i => new KernelInterface(i.Name).Exists)
            ? null
            : "/sys shows the interfaces of another network namespace: mount sysfs again in this one";

    private static async Task ListenAsync(ResourceWatch<InterfaceSettings> watch, ILogger logger)
    {
        try
        {
            using var notices = new LinkNotices();
            while (true)
            {
                await notices.NextAsync(CancellationToken.None);
                watch.Wake();
            }
        }
        catch (Exception e) when (e is SocketException or IOException)
        {
            LogDeaf(logger, LookInterval.TotalSeconds, e.Message);
        }
    }

    [LoggerMessage(1, LogLevel.Error,
        "The kernel does not report changes of links, which are now seen after {Seconds} s only: {Problem}",
        EventName = "LinkNoticesFailed")]
    private static partial void LogDeaf(ILogger logger, double seconds, string problem);
}
