using System.Text.RegularExpressions;
using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>The process of a KVM guest. Its command line says what the guest was started with.</summary>
internal sealed partial record QemuProcess(int Id, string CommandLine)
{
    /// <summary>ESRCH.</summary>
    private const int NoProcess = 3;

    public int MemoryMiB => (int)Math.Max(NumberOf(MemoryKiB()) >> 10, NumberOf(OldMemoryMiB()));

    public long Cpus => NumberOf(CpuCount());

    public bool HasAgentChannel => CommandLine.Contains("org.qemu.guest_agent.0", StringComparison.Ordinal);

    /// <summary>The folder in which AppArmor and SELinux let it make files. libvirt removes it at the end.</summary>
    public string Folder => MasterKey().Match(CommandLine) is { Success: true } key
        ? key.Groups[1].Value
        : throw new ResourceActionException("libvirt has given QEMU no folder");

    /// <summary>A copy of the guest has the same name and UUID, but runs from other disks.</summary>
    public static QemuProcess? Find(GuestProcess guest)
    {
        try
        {
            var file = $"/run/libvirt/qemu/{guest.Name}.pid";
            if (!File.Exists(file) || !int.TryParse(File.ReadAllText(file), out var id))
            {
                return null;
            }

            var line = File.ReadAllText($"/proc/{id}/cmdline");
            var isOurs = line.Contains($"\0-uuid\0{guest.Id}\0", StringComparison.Ordinal)
                && line.Contains(VolumeHooks.DeviceOf(""), StringComparison.Ordinal);
            return isOurs ? new(id, line) : null;
        }
        catch (IOException e) when (e is FileNotFoundException or DirectoryNotFoundException or { HResult: NoProcess })
        {
            return null;
        }
    }

    /// <summary>libvirt does not notice the end of swtpm, which takes its socket with it.</summary>
    public bool HasLostItsTpm() => TpmSocket().Match(CommandLine) is { Success: true } socket
        && !File.ReadAllText("/proc/net/unix").Contains(socket.Value, StringComparison.Ordinal);

    private long NumberOf(Regex option) => long.TryParse(option.Match(CommandLine).Groups[1].Value, out var n) ? n : 0;

    [GeneratedRegex(@"\0-m\0size=([0-9]+)k")]
    private static partial Regex MemoryKiB();

    [GeneratedRegex(@"\0-m\0([0-9]+)")]
    private static partial Regex OldMemoryMiB();

    [GeneratedRegex(@"\0-smp\0([0-9]+)")]
    private static partial Regex CpuCount();

    [GeneratedRegex(@"/[^\0=]+-swtpm\.sock")]
    private static partial Regex TpmSocket();

    [GeneratedRegex("""(/[^\0"=]+)/master-key\.aes""")]
    private static partial Regex MasterKey();
}
