namespace Microkernel.Cli.Doctor;

/// <summary>Modules of the kernel that drivers and watchdogs need.</summary>
internal static class ModuleCheck
{
    private static readonly (string Module, string For)[] Modules =
    [
        ("drbd", "DRBD"), ("iscsi_tcp", "iSCSI sessions"), ("target_core_mod", "iSCSI targets"),
        ("dm_multipath", "multipath"), ("bonding", "bonds"), ("softdog", "a watchdog without hardware"),
    ];

    private static readonly string[] Lists = ["modules.dep", "modules.builtin"];

    /// <summary>Tells which of them are loaded, can be loaded, or are not there.</summary>
    public static IEnumerable<Finding> Look()
    {
        var release = File.ReadAllText("/proc/sys/kernel/osrelease").Trim();
        var folder = $"/lib/modules/{release}";
        if (!Directory.Exists(folder))
        {
            yield return Finding.Warning(
                "modules", $"There is no {folder}: only what is in the kernel already can be used.",
                "Install the modules of the running kernel, or restart into the installed one.");
            yield break;
        }

        var files = Lists.Select(name => Path.Combine(folder, name))
            .Where(File.Exists).SelectMany(File.ReadLines)
            .Select(line => Path.GetFileName(line.Split(':')[0]).Split('.')[0].Replace('-', '_')).ToHashSet();
        var there =
            Modules.Where(m => files.Contains(m.Module) || Directory.Exists($"/sys/module/{m.Module}")).ToList();
        var missing = Modules.Except(there).Select(m => $"{m.Module} ({m.For})").ToList();
        yield return Finding.Good(
            "modules",
            $"There are {string.Join(", ", there.Select(m => m.Module).DefaultIfEmpty("none"))}."
            + (missing.Count > 0
                ? $" Missing, and needed only for such resources: {string.Join(", ", missing)}."
                : ""));
    }
}
