using System.Diagnostics;
using Microkernel.EndToEnd.Machines;
using Microkernel.EndToEnd.Site;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Systemd;

/// <summary>The power of a virtual machine that systemd boots: each boot is a QEMU of its own.</summary>
public sealed class SystemdMachineChassis(HostSpec host, LabTopology topology, string directory)
    : SystemdChassis(Path.Combine(directory, "hosts", host.Name))
{
    private Process? _qemu;

    private protected override async Task<Process> BootAsync()
    {
        var cards = await MachineHome.PrepareAsync(host, topology, directory, CancellationToken.None);
        var isStock = host.Machine!.IsStock;
        await MachineHome.MakeDiskAsync(Home, isStock ? StockImage.Disk : MachineImage.Disk, CancellationToken.None);
        var home = Path.GetRelativePath(directory, Home);
        var line = isStock ? QemuLine.OfStock(home, host.Name) : QemuLine.Of(home, QemuLine.WithSystemd);
        _qemu = MachineHome.Run([.. line, "-no-reboot", .. cards.Options], home, directory);
        FirstProcess = _qemu.Id;
        return _qemu;
    }

    private protected override Task CutAsync()
    {
        _qemu?.Kill();
        return Task.CompletedTask;
    }

    private protected override Task<string> EndAsync(int exitCode)
    {
        _qemu = null;
        return Task.FromResult(EndOnConsole() ?? $"QEMU ended with {exitCode}");
    }
}
