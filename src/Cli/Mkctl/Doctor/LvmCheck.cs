using Microkernel.Driver;
using Microkernel.Linux;

namespace Microkernel.Cli.Doctor;

/// <summary>Whether the host's own LVM keeps away from the volumes of guests.</summary>
internal static class LvmCheck
{
    private static readonly HostTool Lvm = new("lvm", "lvm2", TimeSpan.FromSeconds(10));

    public static async Task<IEnumerable<Finding>> LookAsync(CancellationToken cancellation) =>
        Directory.Exists(GuestVolumes.LinkFolder) && Lvm.Problem is null
            ? [Judge((await Lvm.TryRunAsync(cancellation, "config", "--typeconfig=full", "devices")).StandardOutput)]
            : [];

    /// <summary>Judges the section "devices" of lvm.conf(5).</summary>
    public static Finding Judge(string settings)
    {
        var lines = settings.Split('\n', StringSplitOptions.TrimEntries);
        var filter = lines.FirstOrDefault(line => line.StartsWith("global_filter=", StringComparison.Ordinal), "");
        var rejects = filter.Split('"').Any(rule => rule is ['r', _, .. var pattern, _]
            && (pattern == ".*" || pattern.Contains("drbd", StringComparison.Ordinal)));
        var hasOurRule = filter.Contains(GuestVolumes.LvmRule, StringComparison.Ordinal);
        var seesLinks = !lines.Contains("obtain_device_list_from_udev=1");
        return rejects || (hasOurRule && seesLinks) || lines.Contains("use_devicesfile=1")
            ? Finding.Good("lvm", "The host's LVM does not scan the volumes of guests.")
            : Finding.Warning(
                "lvm", "'vgchange -ay' would activate a guest's own volume group, and the guest could not move then.",
                hasOurRule
                    ? "In /etc/lvm/lvm.conf, set obtain_device_list_from_udev to 0."
                    : $"In /etc/lvm/lvm.conf, begin global_filter with {GuestVolumes.LvmRule}");
    }
}
