using System.Text;
using System.Text.RegularExpressions;
using Microkernel.Linux;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>
/// Keeps the host's LVM away from the volumes of guests. It would activate a guest's own volume group, and the guest
/// could then not leave this host. LVM has no folder for additions, so the rule goes into its own file.
/// </summary>
/// <param name="folder">LVM's settings.</param>
/// <param name="linkFolder">What the rule names.</param>
internal sealed partial class HostFilter(string folder, string linkFolder)
{
    /// <summary>The settings in the first file replace those in the second.</summary>
    private static readonly string[] Files = ["lvmlocal.conf", "lvm.conf"];

    private int _hasTried;

    [GeneratedRegex("""^(?<key>[^#\n]*\bglobal_filter\s*=\s*)(\[|(?<single>"[^"]*"))""", RegexOptions.Multiline)]
    private static partial Regex Setting { get; }

    [GeneratedRegex("#.*")]
    private static partial Regex Comment { get; }

    /// <summary>Hides a volume. Where that cannot be done, `mkctl doctor` says so.</summary>
    public void Hide(string volume, string device)
    {
        try
        {
            var link = new FileInfo(Path.Combine(linkFolder, volume));
            if (link.LinkTarget is null)
            {
                Directory.CreateDirectory(linkFolder);
                link.CreateAsSymbolicLink(device);
            }

            // With a devices file LVM scans only what is listed there, and complains about a filter.
            if (Interlocked.Exchange(ref _hasTried, 1) == 0 && !File.Exists($"{folder}/devices/system.devices"))
            {
                AddRule();
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // A full or read-only /etc must not stop a guest.
        }
    }

    /// <summary>Its device may next belong to a volume of the host.</summary>
    public void Release(string volume)
    {
        if (Directory.Exists(linkFolder))
        {
            File.Delete(Path.Combine(linkFolder, volume));
        }
    }

    private static string WithRule(string text) => Setting.IsMatch(text)
        ? Setting.Replace(text, found => $"{found.Groups["key"]}[ {GuestLinks.LvmRule},"
            + (found.Groups["single"].Success ? $" {found.Groups["single"]} ]" : ""))
        : $"{text}\n# Microkernel: what is on a guest's volume belongs to the guest.\n"
            + $"devices {{\n\tglobal_filter = [ {GuestLinks.LvmRule} ]\n}}\n";

    /// <summary>Puts the rule before the site's own, and changes no other byte.</summary>
    private void AddRule()
    {
        var files = Files.Select(name => new FileInfo(Path.Combine(folder, name))).Where(file => file.Exists)
            .Select(file => (Path: (file.ResolveLinkTarget(returnFinalTarget: true) ?? file).FullName,
                Text: File.ReadAllText(file.FullName, Encoding.Latin1)))
            .ToList();
        var (path, text) = files.FirstOrDefault(file => Setting.IsMatch(file.Text), files.LastOrDefault());
        if (path is not null && !Comment.Replace(text, "").Contains(GuestLinks.LvmRule, StringComparison.Ordinal))
        {
            DurableFile.Replace(path, Encoding.Latin1.GetBytes(WithRule(text)), File.GetUnixFileMode(path));
        }
    }
}
