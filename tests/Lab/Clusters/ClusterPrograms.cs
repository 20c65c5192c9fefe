namespace Microkernel.EndToEnd.Clusters;

/// <summary>
/// Finds the programs that <c>packaging/publish</c> has published, or those that are installed in the folders
/// that MICROKERNEL_PROGRAMS lists.
/// </summary>
public static class ClusterPrograms
{
    private static readonly string[] InstalledIn =
        Environment.GetEnvironmentVariable("MICROKERNEL_PROGRAMS")?.Split(':') ?? [];

    /// <summary>The daemons of each node: the core, and a process for each driver.</summary>
    public const string
        Core = "microkerneld",
        HeartbeatDriver = "microkernel-driver-heartbeat",
        FencingDriver = "microkernel-driver-fencing",
        OcfDriver = "microkernel-driver-ocf",
        ArbiterDriver = "microkernel-driver-arbiter",
        DrbdDriver = "microkernel-driver-drbd",
        DlmDriver = "microkernel-driver-dlm",
        IscsiDriver = "microkernel-driver-iscsi",
        BondingDriver = "microkernel-driver-bonding",
        LibvirtDriver = "microkernel-driver-libvirt",
        MdDriver = "microkernel-driver-md",
        MultipathDriver = "microkernel-driver-multipath",
        XenDriver = "microkernel-driver-xen";

    /// <summary>Keeps what happened on a node.</summary>
    public const string Journal = "microkernel-journal";

    /// <summary>Checks whether a failover would work.</summary>
    public const string Drill = "microkernel-drill";

    /// <summary>The sidecar for jobs and recipes.</summary>
    public const string Jobs = "microkernel-jobs";

    /// <summary>Sends notifications.</summary>
    public const string Notify = "microkernel-notify";

    /// <summary>Lets people sign in to the console.</summary>
    public const string SignIn = "microkernel-signin";

    /// <summary>Decides between two nodes, on a host that is none.</summary>
    public const string Arbiter = "microkernel-arbiter";

    /// <summary>The command line client.</summary>
    public const string Client = "mkctl";

    /// <summary>Gets the names of the drivers that each node runs.</summary>
    public static IReadOnlyList<string> Drivers { get; } = [HeartbeatDriver, FencingDriver, OcfDriver];

    /// <summary>Gets what else the package <c>microkernel</c> runs; a test installs only those that it needs.</summary>
    public static IReadOnlyList<string> Sidecars { get; } = [Drill, Jobs, Notify, SignIn];

    /// <summary>Gets a text that changes when a file in the folders of MICROKERNEL_PROGRAMS does.</summary>
    internal static string InstalledState => string.Concat(
        InstalledIn.SelectMany(folder => Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories))
            .Order(StringComparer.Ordinal).Select(file => $"{file} {File.GetLastWriteTimeUtc(file):O}\n"));

    /// <summary>Returns what is not published yet, in words for the user; null when nothing is missing.</summary>
    public static string? Missing()
    {
        string[] missing = [.. Drivers.Append(Core).Append(Client).Append(Journal).Where(p => Find(p) is null)];
        return missing.Length == 0 ? null : $"Not built: {string.Join(", ", missing)}. Run 'make publish'.";
    }

    /// <summary>Returns the path of a published program, as this machine sees it.</summary>
    /// <exception cref="FileNotFoundException">It is not published.</exception>
    public static string Path(string program) => Find(program)
        ?? throw new FileNotFoundException($"'{program}' is not published: run 'make publish'.", program);

    /// <summary>Returns the path of a published program, as hosts see it.</summary>
    public static string OnHost(string program)
    {
        var path = Path(program);
        return path.StartsWith(LabPaths.Repository + '/', StringComparison.Ordinal) ? LabPaths.OnHost(path) : path;
    }

    /// <summary>Returns the same as <see cref="Path"/>; null for a program that this version lacks.</summary>
    internal static string? Find(string program)
    {
        if (InstalledIn.Length > 0)
        {
            return InstalledIn.Select(folder => System.IO.Path.Combine(folder, program)).FirstOrDefault(File.Exists);
        }

        var published = System.IO.Path.Combine(LabPaths.Repository, "artifacts", "publish");
        return Directory.Exists(published)
            ? Directory.EnumerateDirectories(published)
                .Select(project => System.IO.Path.Combine(project, "release", program))
                .FirstOrDefault(File.Exists)
            : null;
    }
}
