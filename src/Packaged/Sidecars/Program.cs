using Microkernel.Linux;

namespace Microkernel.Sidecars;

/// <summary>Runs the driver or sidecar under whose name this program was started.</summary>
internal static class Program
{
    private static readonly Dictionary<string, Func<string[], Task<int>>> Programs = new()
    {
        ["microkernel-drill"] = Drill.Program.Main,
        ["microkernel-driver-arbiter"] = Drivers.Arbiter.Program.Main,
        ["microkernel-driver-bonding"] = Drivers.Bonding.Program.Main,
        ["microkernel-driver-dlm"] = Drivers.Dlm.Program.Main,
        ["microkernel-driver-drbd"] = Drivers.Drbd.Program.Main,
        ["microkernel-driver-fencing"] = Drivers.Fencing.Program.Main,
        ["microkernel-driver-heartbeat"] = Drivers.Heartbeat.Program.Main,
        ["microkernel-driver-iscsi"] = Drivers.Iscsi.Program.Main,
        ["microkernel-driver-libvirt"] = Drivers.Libvirt.Program.Main,
        ["microkernel-driver-md"] = Drivers.Md.Program.Main,
        ["microkernel-driver-multipath"] = Drivers.Multipath.Program.Main,
        ["microkernel-driver-ocf"] = Drivers.Ocf.Program.Main,
        ["microkernel-driver-restic"] = Drivers.Restic.Program.Main,
        ["microkernel-driver-xen"] = Drivers.Xen.Program.Main,
        ["microkernel-etcd-gateway"] = EtcdGateway.Program.Main,
        ["microkernel-jobs"] = Jobs.Program.Main,
        ["microkernel-journal"] = Journal.Program.Main,
        ["microkernel-notify"] = Notify.Program.Main,
        ["microkernel-signin"] = SignIn.Program.Main,
    };

    private static async Task<int> Main(string[] args)
    {
        var name = Path.GetFileName(ProgramReplacement.OwnPath);
        // A copy may be called "microkernel-driver-ocf.new", or anything if the core that starts it names the driver.
        var meant = Programs.Keys.FirstOrDefault(one => name.Contains(one, StringComparison.Ordinal))
            ?? OfDriver(Environment.GetEnvironmentVariable("MICROKERNEL_DRIVER"));
        if (meant is not null)
        {
            return await Programs[meant](args);
        }

        await Console.Error.WriteLineAsync(
            $"'{name}' is not the name of a driver or sidecar. This program runs the one that it is named after. "
            + "Start it through a link in its own folder, or as a copy, whose name contains one of these:\n  "
            + string.Join("\n  ", Programs.Keys));
        return 2;
    }

    private static string? OfDriver(string? driver) =>
        Programs.Keys.FirstOrDefault(one => one.Split('-').First(word => word is not ("microkernel" or "driver"))
            == driver);
}
