using System.Text.RegularExpressions;
using Microkernel.Driver;
using Microkernel.Linux;

namespace Microkernel.Cli.Doctor;

/// <summary>Whether the host's own LVM keeps away from the volumes of guests.</summary>
internal static class LvmCheck
{
    private static readonly HostTool Lvm = new("lvm", "lvm2", TimeSpan.FromSeconds(10));
    private static readonly string[] LinksToAVolume = ["/dev/microkernel/guest", $"{GuestLinks.Folder}/guest"];

    public static async Task<IEnumerable<Finding>> LookAsync(CancellationToken cancellation) =>
        Directory.Exists(GuestLinks.Folder) && Lvm.Problem is null
            ? [Judge((await Lvm.TryRunAsync(cancellation, "config", "--typeconfig=full", "devices")).StandardOutput)]
            : [];

    /// <summary>Judges the section "devices" of lvm.conf(5).</summary>
    public static Finding Judge(string settings)
    {
        var lines = settings.Split('\n', StringSplitOptions.TrimEntries);
        var filter = lines.FirstOrDefault(line => line.StartsWith("global_filter=", StringComparison.Ordinal), "");
        var seesLinks = !lines.Contains("obtain_device_list_from_udev=1");
        string[] names = ["/dev/drbd1000", .. seesLinks ? LinksToAVolume : []];
        // LVM takes a device if the first rule that matches accepts any of its names.
        var verdicts = names.Select(name => filter.Split('"').FirstOrDefault(rule => Matches(rule, name))?[0]).ToList();
        var remedy = verdicts switch
        {
            _ when lines.Contains("use_devicesfile=1") => null,
            _ when verdicts.Contains('a') => "remove the rule of global_filter that accepts DRBD's devices",
            _ when verdicts.Contains('r') => null,
            _ when !seesLinks => "set obtain_device_list_from_udev to 0",
            _ => $"begin global_filter with {GuestLinks.LvmRule}",
        };
        return remedy is null
            ? Finding.Good("lvm", "The host's LVM does not scan the volumes of guests.")
            : Finding.Warning(
                "lvm", "'vgchange -ay' would activate a guest's own volume group, and the guest could not move then.",
                $"In /etc/lvm/lvm.conf, {remedy}.");
    }

    private static bool Matches(string rule, string name)
    {
        try
        {
            return rule is ['a' or 'r', _, .. var pattern, _] && Regex.IsMatch(name, pattern);
        }
        catch (RegexParseException)
        {
            return false;
        }
    }
}
