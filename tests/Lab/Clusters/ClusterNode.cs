using Microkernel.EndToEnd.Hosts;

namespace Microkernel.EndToEnd.Clusters;

/// <summary>A host of the lab with a core, its drivers and <c>mkctl</c> on it.</summary>
public sealed class ClusterNode : Terminal
{
    /// <summary>
    /// Names the folder that <c>make console</c> makes; by a variable, which an earlier core passes over.
    /// </summary>
    public const string ConsoleDirectory = $"MICROKERNEL_CONSOLE_DIR={LabPaths.RepositoryOnHost}/artifacts/console";

    /// <summary>A host's disk outlasts its power cuts, also where the lab's folder is on a tmpfs.</summary>
    private const string LastingDisk = "MICROKERNEL_DATA_DIR_IN_MEMORY=false";

    private readonly ClusterOptions _options;
    private readonly Dictionary<string, HostService> _drivers = [];

    internal ClusterNode(Host host, ClusterOptions options, TimeSpan patience, CancellationToken cancellation)
        : base(host, patience, cancellation)
    {
        _options = options;
        Core = new HostService(host, ClusterPrograms.Core);
    }

    /// <summary>Gets whether it votes and runs nothing.</summary>
    public bool IsWitness { get; init; }

    /// <summary>Gets the name of the node.</summary>
    public string Name => Host.Name;

    /// <summary>Gets the core.</summary>
    public HostService Core { get; }

    /// <summary>Gets the drivers by the names of their programs.</summary>
    public IReadOnlyDictionary<string, HostService> Drivers => _drivers;

    /// <summary>Installs the core and the usual drivers on a host without systemd.</summary>
    internal void InstallServices()
    {
        Install(ClusterPrograms.Core, "--config", $"{_options.ConfigDirectory}/microkerneld.yaml");
        var further = Host.Spec.Machine is null ? [ClusterPrograms.Journal] : _options.KernelDrivers;
        foreach (var driver in ClusterPrograms.Drivers.Concat(further))
        {
            _drivers[driver] = InstallDriver(driver);
        }
    }

    /// <summary>Installs a driver or sidecar, which starts when the host boots.</summary>
    public HostService InstallDriver(string driver, params string[] more)
    {
        string[] options = driver switch
        {
            // The lab's own fence agent comes after those of the distribution.
            ClusterPrograms.FencingDriver => ["--agent-dir", "/usr/sbin", "--agent-dir", "/run/lab/agents"],
            ClusterPrograms.DrbdDriver => ["--mkctl", ClusterPrograms.OnHost(ClusterPrograms.Client)],
            ClusterPrograms.Journal => ["--directory", "/run/host/journal"],
            ClusterPrograms.Notify => ["--directory", "/run/host/notify"],
            _ => [],
        };
        return Install(driver, ["--driver-dir", CoreConfiguration.DriverDirectory, .. options, .. more]);
    }

    private HostService Install(string program, params string[] arguments)
    {
        var mkctl = $"MICROKERNEL_MKCTL={ClusterPrograms.OnHost(ClusterPrograms.Client)}";
        // An emulated processor takes longer to start a driver than a call waits.
        var idle = $"MICROKERNEL_DRIVER_IDLE={(Host.Spec.Machine is null ? "30s" : "never")}";
        string[] launcher = ["env", ConsoleDirectory, LastingDisk, mkctl, idle, .. _options.Launcher];
        var service = new HostService(Host, program);
        service.Install([.. launcher, ClusterPrograms.OnHost(program), .. arguments]);
        return service;
    }
}
