namespace Microkernel.Drivers.Xen.Toolstack;

/// <summary>
/// Finds the process that `xl create` leaves behind for each domain: it clears away what has ended, and makes the
/// domain again when the guest reboots. While it lives, a domain that is not listed may be back in a moment.
/// </summary>
internal static class XlDaemon
{
    private const string LogFolder = "/var/log/xen";

    /// <summary>Whether a domain has such a process. It is known by the log that it writes.</summary>
    public static bool Lives(string domain)
    {
        // One that came by a live migration keeps the name that it had on the way.
        string[] logs = [$"{LogFolder}/xl-{domain}.log", $"{LogFolder}/xl-{domain}--incoming.log"];
        return Directory.EnumerateDirectories("/proc").Any(process =>
            char.IsAsciiDigit(Path.GetFileName(process)[0]) && logs.Contains(OutputOf(process)));
    }

    private static string? OutputOf(string process)
    {
        try
        {
            return new FileInfo(Path.Combine(process, "fd/1")).LinkTarget;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // It has ended meanwhile.
            return null;
        }
    }
}
