using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Processes;

namespace Microkernel.EndToEnd.Clusters;

/// <summary>A host of the lab with a core, its drivers and <c>mkctl</c> on it.</summary>
public sealed class ClusterNode
{
    private static readonly TimeSpan ClientTimeout = TimeSpan.FromMinutes(2);

    /// <summary>
    /// Names the folder that <c>make console</c> makes; by a variable, which an earlier core passes over.
    /// </summary>
    public const string ConsoleDirectory = $"MICROKERNEL_CONSOLE_DIR={LabPaths.RepositoryOnHost}/artifacts/console";

    /// <summary>A host's disk outlasts its power cuts, also where the lab's folder is on a tmpfs.</summary>
    private const string LastingDisk = "MICROKERNEL_DATA_DIR_IN_MEMORY=false";

    private readonly string[] _launcher;

    internal ClusterNode(Host host, string configuration, string? launcher, IReadOnlyList<string> drivers)
    {
        Host = host;
        var mkctl = $"MICROKERNEL_MKCTL={ClusterPrograms.OnHost(ClusterPrograms.Client)}";
        // An emulated processor takes longer to start a driver than a call waits.
        var idle = $"MICROKERNEL_DRIVER_IDLE={(host.Spec.Machine is null ? "30s" : "never")}";
        string[] variables = [ConsoleDirectory, LastingDisk, mkctl, idle];
        _launcher = ["env", .. variables, .. launcher is null ? Array.Empty<string>() : [launcher]];
        File.WriteAllText(Path.Combine(host.Home, "microkerneld.yaml"), configuration);
        Core = Install(ClusterPrograms.Core, "--config", "/run/host/microkerneld.yaml");
        Drivers = drivers.ToDictionary(driver => driver, driver => InstallDriver(driver));
    }

    /// <summary>Gets the host.</summary>
    public Host Host { get; }

    /// <summary>Gets the name of the node.</summary>
    public string Name => Host.Name;

    /// <summary>Gets the core.</summary>
    public HostService Core { get; }

    /// <summary>Gets the drivers by the names of their programs.</summary>
    public IReadOnlyDictionary<string, HostService> Drivers { get; }

    /// <summary>Runs <c>mkctl</c> on the node.</summary>
    public Task<CommandResult> MkctlAsync(params string[] arguments) =>
        Host.ExecuteAsync([ClusterPrograms.OnHost(ClusterPrograms.Client), .. arguments], ClientTimeout);

    /// <summary>Installs the drill sidecar, which starts when the host boots.</summary>
    public HostService InstallDrill(params string[] options) =>
        Install(ClusterPrograms.Drill, ["--driver-dir", CoreConfiguration.DriverDirectory, .. options]);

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
        var service = new HostService(Host, program);
        service.Install([.. _launcher, ClusterPrograms.OnHost(program), .. arguments]);
        return service;
    }
}
