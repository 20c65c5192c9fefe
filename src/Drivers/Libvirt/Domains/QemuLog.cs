using System.Text.RegularExpressions;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>libvirt forgets a domain that has ended, so only its log, which is in English, says why.</summary>
internal static partial class QemuLog
{
    private const int TailBytes = 4096;

    private static readonly string[] PidFiles = ["/run/libvirtd.pid", "/run/virtqemud.pid"];

    /// <summary>Returns whether the guest's last process has powered itself off; null until libvirt has said.</summary>
    public static bool? HasShutDown(string guest)
    {
        var path = $"/var/log/libvirt/qemu/{guest}.log";
        if (!File.Exists(path))
        {
            return false;
        }

        using var log = new StreamReader(new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        log.BaseStream.Position = Math.Max(0, log.BaseStream.Length - TailBytes);
        return HasShutDown(log.ReadToEnd(), PidFiles.Where(File.Exists).Select(file => File.ReadAllText(file).Trim()));
    }

    /// <summary>libvirt gives the same reason if somebody else has sent QEMU a SIGTERM. Pure.</summary>
    /// <param name="tail">The end of the log.</param>
    /// <param name="daemons">The process ids of libvirt, which ends a guest that has powered off.</param>
    public static bool? HasShutDown(string tail, IEnumerable<string> daemons) => End().Match(tail) switch
    {
        { Success: false } => null,
        var end => end.Groups["reason"].Value == "shutdown"
            && (!end.Groups["sender"].Success || daemons.Contains(end.Groups["sender"].Value)),
    };

    [GeneratedRegex(
        @"(?:signal [0-9]+ from pid (?<sender>[0-9]+).*\n.*)?: shutting down, reason=(?<reason>.*)\n\z")]
    private static partial Regex End();
}
