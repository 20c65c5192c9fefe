using System.Net.NetworkInformation;
using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Keeps a restart of systemd-networkd from removing an address: a drop-in for its link, gone with the next boot.
/// </summary>
internal static class NetworkdOverride
{
    private const string FileKey = "NETWORK_FILE=";

    private const UnixFileMode Readable =
        UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;

    private const UnixFileMode Searchable =
        Readable | UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    /// <param name="address">An address that this host has.</param>
    /// <param name="folder">systemd's folder in /run.</param>
    public static void Write(ServiceAddress address, string folder = "/run/systemd")
    {
        try
        {
            if (File.Exists($"{folder}/netif/state") && address.FindLink() is { } link
                && SettingsOf(link, folder) is { } settings)
            {
                // First in the order of names, so that the administrator's drop-ins override it.
                WriteDropIn(new FileInfo($"{folder}/network/{Path.GetFileName(settings)}.d/00-microkernel.conf"));
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or NetworkInformationException)
        {
            // The address is still put back after a restart.
        }
    }

    /// <summary>Returns the .network file of a link, unless its KeepConfiguration= must stay as it is.</summary>
    private static string? SettingsOf(string link, string folder)
    {
        var index = File.ReadAllText($"/sys/class/net/{link}/ifindex").Trim();
        var path = File.ReadLines($"{folder}/netif/links/{index}")
            .FirstOrDefault(line => line.StartsWith(FileKey, StringComparison.Ordinal))?[FileKey.Length..];
        // With a root file system on the network, the default keeps the lease of DHCP too.
        return path is null || File.Exists($"{folder}/netif/leases/{index}")
            || File.ReadLines(path).Any(one => one.Split('=')[0].Trim() is "KeepConfiguration" or "CriticalConnection")
                ? null
                : path;
    }

    private static void WriteDropIn(FileInfo file)
    {
        if (file is { Exists: false, Directory: { Parent: { } parent } own })
        {
            // networkd does not run as root.
            own.Create();
            parent.UnixFileMode = Searchable;
            own.UnixFileMode = Searchable;
            WholeFile.Write(file.FullName, "[Network]\nKeepConfiguration=static\n");
            File.SetUnixFileMode(file.FullName, Readable);
        }
    }
}
