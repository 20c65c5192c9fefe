namespace Microkernel.Cli.Doctor;

/// <summary>Programs that agents and drivers call.</summary>
internal static class ToolCheck
{
    private static readonly string[] Folders =
        ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"];

    // Every node needs these, whatever it runs.
    private static readonly (string Tool, string Package, string For)[] Needed =
    [
        ("ip", "iproute2", "addresses of resources"),
        ("/usr/lib/ocf/resource.d/heartbeat/IPaddr2", "resource-agents", "OCF agents"),
        ("fence_ipmilan", "fence-agents", "fencing by most devices"),
        ("python3", "python3", "fence agents"),
        ("arping", "iputils-arping", "telling neighbours of a moved address"),
    ];

    // And these only nodes that run such resources.
    private static readonly (string Tool, string Package, string For)[] Wanted =
    [
        ("drbdadm", "drbd-utils", "DRBD"), ("iscsiadm", "open-iscsi", "iSCSI sessions"),
        ("multipath", "multipath-tools", "multipath"), ("xl", "xen-utils-common", "Xen"),
    ];

    /// <summary>Looks for them.</summary>
    public static IEnumerable<Finding> Look()
    {
        var missing = Needed.Where(tool => !IsThere(tool.Tool)).ToList();
        if (missing.Count == 0)
        {
            yield return Finding.Good("tools", "All required tools are installed.");
        }

        foreach (var (tool, package, use) in missing)
        {
            yield return Finding.Warning("tools", $"{tool} is missing: {use}.", $"apt-get install {package}");
        }

        var there = Wanted.Where(tool => IsThere(tool.Tool)).Select(tool => tool.For).ToList();
        var notThere = Wanted.Where(tool => !IsThere(tool.Tool))
            .Select(tool => $"{tool.For} ({tool.Package})").ToList();
        yield return Finding.Good(
            "drivers",
            (there.Count > 0
                ? $"There are tools for {string.Join(", ", there)}."
                : "There are no tools for special storage.")
            + (notThere.Count > 0
                ? $" Not installed, and needed only for such resources: {string.Join(", ", notThere)}."
                : ""));
    }

    private static bool IsThere(string tool) =>
        Path.IsPathRooted(tool) ? File.Exists(tool) : Folders.Any(folder => File.Exists(Path.Combine(folder, tool)));
}
