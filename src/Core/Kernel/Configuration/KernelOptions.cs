namespace Microkernel.Kernel.Configuration;

/// <summary>The settings of a core that the kernel reads.</summary>
public class KernelOptions
{
    /// <summary>Unix socket of the API for the host's own administrator.</summary>
    public string Socket { get; set; } = "";

    /// <summary>The founding members, the same on each of them.</summary>
    public IReadOnlyList<ClusterMember> InitialCluster { get; set; } = [];

    /// <summary>Watchdog that resets this node when it must not continue, as /dev/watchdog; empty: none.</summary>
    public string Watchdog { get; set; } = "";

    /// <summary>The timeout that the watchdog is set to. Range 5 s to 5 min.</summary>
    public TimeSpan WatchdogTimeout { get; set; }
}
