using Microkernel.Drivers.Drbd.Configuration;

namespace Microkernel.Drivers.Drbd.Tests;

/// <summary>
/// The real drbdadm, which says what it would do: that of DRBD 9, or the one that it starts for a module of 8.4.
/// </summary>
internal static class DryRun
{
    /// <summary>Has it bring a resource up as if on a node; returns the commands for the kernel.</summary>
    public static async Task<string> AdjustAsync(DrbdSpec spec, string node, bool isNine = true)
    {
        var program = isNine ? "/sbin/drbdadm" : "/lib/drbd/drbdadm-84";
        Assert.SkipUnless(File.Exists(program), $"drbd-utils is not installed, or has no {program}");
        Assert.SkipWhen(File.Exists("/proc/drbd"), "the kernel has a module of DRBD, and drbdadm asks it");
        using var folder = new TestFolder();
        var local = new DrbdLocalNode(
            new DrbdResource(spec.Name, node, spec), null!, new SplitBrains(folder.Path),
            new FenceHandler("/usr/bin/mkctl", folder.Path, folder.Path), []);
        var handlers = local.WriteHandlers(folder.Path);
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(
            file, ConfigurationText.Of(spec, isNine, handlers), TestContext.Current.CancellationToken);
        var drbdadm = await Subprocess.RunAsync(
            "env", $"__DRBD_NODE__={node}", program, "-c", file, "--dry-run", "adjust", spec.Name);
        File.Delete(file);
        return drbdadm.Succeeded();
    }
}
