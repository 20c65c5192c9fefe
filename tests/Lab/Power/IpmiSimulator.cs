using System.Diagnostics;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Site;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Power;

/// <summary>
/// Gives a virtual machine, or a host with systemd, a BMC that speaks IPMI 2.0 on its last network: ipmi_sim(1).
/// </summary>
/// <remarks>It is not on the machine's own cable, so that a machine that is cut off can still be fenced.</remarks>
public static class IpmiSimulator
{
    /// <summary>Who may log in, and how.</summary>
    public const string User = "admin", Password = "secret7";

    /// <summary>Returns the address of a machine's BMC.</summary>
    public static string AddressOf(HostSpec machine, LabTopology topology) =>
        topology.Network(machine.Networks[^1]).BmcAddressOf(machine);

    /// <summary>Starts it, in the lab's directory.</summary>
    internal static async Task StartAsync(
        HostSpec machine, LabTopology topology, CancellationToken cancellationToken)
    {
        var address = AddressOf(machine, topology);
        string[] add = ["ip", "address", "add", $"{address}/32", "dev", machine.Networks[^1]];
        (await Command.RunAsync(add, null, null, cancellationToken)).EnsureSuccess();

        var folder = Directory.CreateDirectory(Path.Combine("bmc", machine.Name)).FullName;
        var configuration = Configuration(machine, address, ChassisOf(machine));
        await File.WriteAllTextAsync(Path.Combine(folder, "lan.conf"), configuration, cancellationToken);
        await File.WriteAllTextAsync(Path.Combine(folder, "bmc.emu"), Controller, cancellationToken);
        string[] shell = ["-c", "exec ipmi_sim -n -c lan.conf -f bmc.emu -s . >log 2>&1 </dev/null"];
        Process.Start(new ProcessStartInfo("sh", shell) { WorkingDirectory = folder })?.Dispose();
    }

    internal const string Controller = """
        mc_setbmc 0x20
        mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02 persist_sdr
        sel_enable 0x20 1000 0x0a
        mc_enable 0x20

        """;

    private static string ChassisOf(HostSpec machine) =>
        $"sh {LabPaths.Asset("chassis-control")} {Path.GetFullPath(SiteDaemon.BmcSocket)} {machine.Name}";

    internal static string Configuration(HostSpec machine, string address, string chassis) => $"""
        name "{machine.Name}"
        set_working_mc 0x20
          startlan 1
            addr {address} 623
            priv_limit admin
            allowed_auths_admin none md2 md5 straight
            guid a123456789abcdefa123456789abcd{machine.Number:x2}
          endlan
          chassis_control "{chassis}"
          user 2 true "{User}" "{Password}" admin 10 none md2 md5 straight

        """;
}
