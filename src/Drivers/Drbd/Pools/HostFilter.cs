using System.Text;
using System.Text.RegularExpressions;
using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>
/// Keeps the host's LVM away from the volumes of pools. It would activate a guest's own volume group, and the guest
/// could then not leave this host. LVM has no folder for additions, so the rules go into its own file.
/// </summary>
/// <param name="folder">LVM's settings.</param>
internal sealed partial class HostFilter(string folder)
{
    private const string Rules = "\"r|^/dev/drbd1[0-3]..$|\", \"r|^/dev/mk_|\"";

    /// <summary>The settings in the first file replace those in the second.</summary>
    private static readonly string[] Files = ["lvmlocal.conf", "lvm.conf"];

    private int _hasTried;

    [GeneratedRegex("""^(?<key>[^#\n]*\bglobal_filter\s*=\s*)(\[|(?<single>"[^"]*"))""", RegexOptions.Multiline)]
    private static partial Regex Setting { get; }

    /// <summary>Adds the rules, once for each run of the driver. Where it cannot, `mkctl doctor` says so.</summary>
    public async Task InstallAsync(CancellationToken deadline)
    {
        // With a devices file LVM scans only what is listed there, and complains about a filter.
        if (Interlocked.Exchange(ref _hasTried, 1) == 0 && !await Lvm.HasDevicesFileAsync(deadline))
        {
            Install();
        }
    }

    /// <summary>Puts the rules before the site's own, and changes no other byte.</summary>
    public void Install()
    {
        try
        {
            var files = Files.Select(name => new FileInfo(Path.Combine(folder, name))).Where(file => file.Exists)
                .Select(file => (Path: (file.ResolveLinkTarget(returnFinalTarget: true) ?? file).FullName,
                    Text: File.ReadAllText(file.FullName, Encoding.Latin1)))
                .ToList();
            var (path, text) = files.FirstOrDefault(file => Setting.IsMatch(file.Text), files.LastOrDefault());
            if (path is null || text.Contains(Rules, StringComparison.Ordinal))
            {
                return;
            }

            var draft = path + ".microkernel-new";
            File.Copy(path, draft, overwrite: true);
            using (var stream = new FileStream(draft, FileMode.Truncate))
            {
                stream.Write(Encoding.Latin1.GetBytes(WithRules(text)));
                stream.Flush(flushToDisk: true);
            }

            File.Move(draft, path, overwrite: true);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // A full or read-only /etc must not stop a guest.
        }
    }

    private static string WithRules(string text) => Setting.IsMatch(text)
        ? Setting.Replace(text, found => $"{found.Groups["key"]}[ {Rules},"
            + (found.Groups["single"].Success ? $" {found.Groups["single"]} ]" : ""))
        : $"{text}\n# Microkernel: what is on a volume belongs to its guest.\n"
            + $"devices {{\n\tglobal_filter = [ {Rules} ]\n}}\n";
}
