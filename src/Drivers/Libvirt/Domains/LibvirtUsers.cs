using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>The users as which libvirt runs QEMU and swtpm.</summary>
internal static class LibvirtUsers
{
    private const string Settings = "/etc/libvirt/qemu.conf";

    private static readonly HostTool Setpriv = new("setpriv", "util-linux", TimeSpan.FromSeconds(10));

    public static string Swtpm => Find("swtpm_user", "swtpm", "tss").Name;

    /// <summary>libvirt hands the file itself over to QEMU's user, but not the directories above it.</summary>
    public static async Task<bool> QemuCanReachAsync(string path)
    {
        var (name, group) = Find("user", "libvirt-qemu", "qemu");
        try
        {
            await Setpriv.RunAsync(
                CancellationToken.None, $"--reuid={name}", $"--regid={group}", "--init-groups", "test", "-f", path);
            return true;
        }
        catch (ResourceActionException)
        {
            return false;
        }
    }

    private static (string Name, string Group) Find(string setting, params string[] usual)
    {
        var configured = (File.Exists(Settings) ? File.ReadAllLines(Settings) : [])
            .Select(line => line.Split('=', 2, StringSplitOptions.TrimEntries))
            .Where(pair => pair.Length == 2 && pair[0] == setting).Select(pair => pair[1].Trim('"', '\''));
        var accounts = File.ReadLines("/etc/passwd").Select(line => line.Split(':')).Where(one => one.Length > 3);
        return configured.Concat(usual).Join(accounts, name => name, one => one[0], (name, one) => (name, one[3]))
            .FirstOrDefault(("root", "0"));
    }
}
