using Microkernel.Driver;
using Microkernel.Drivers.Multipath.Daemon;
using Microkernel.Drivers.Multipath.Maps;

namespace Microkernel.Drivers.Multipath;

/// <summary>The agents of this driver, put together from what they work with.</summary>
internal static class MultipathAgents
{
    /// <summary>Folder that multipathd reads besides /etc/multipath.conf.</summary>
    private const string ConfigurationFolder = "/etc/multipath/conf.d";

    public static IAgentClass<IResourceAgent> Create(DriverSetup setup)
    {
        var keeper = new MapController(new MultipathDaemon(), new MapConfiguration(ConfigurationFolder));
        var maps = new MapAgent(keeper, setup);
        MultipathMetrics.Observe(maps);
        return new FixedAgentClass<IResourceAgent>("multipath", maps);
    }
}
