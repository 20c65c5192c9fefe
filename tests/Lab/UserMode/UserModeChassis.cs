using System.Diagnostics;
using Microkernel.EndToEnd.Machines;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Site;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.UserMode;

/// <summary>The power of a host whose kernel is a process. A cut loses what that kernel has not written out.</summary>
/// <remarks>The host sees its folder as <c>/run/host</c>, and its disks as <c>/dev/ubdb</c> and so on.</remarks>
public sealed class UserModeChassis(HostSpec host, LabTopology topology, string directory)
    : SystemdChassis(Path.Combine(directory, "hosts", host.Name))
{
    private const string RootDisk = "root.disk";

    private readonly UserModeImage _image = new(host);
    private bool _isPluggedIn;
    private Process? _first;

    /// <summary>Holds what lasts as long as one boot.</summary>
    private string RunFolder => Path.Combine(Home, "run");

    private IEnumerable<(string Name, int Index)> Cards =>
        host.Networks.Append(UserModeShell.Card).Select((name, index) => (name, index));

    private IEnumerable<string> KernelArguments =>
    [
        $"ubda=/host/{RootDisk}",
        .. host.Machine!.Disks.Select((disk, index) => $"ubd{(char)('b' + index)}=/host/{disk.Name}.disk"),
        .. Cards.Select(card => $"vec{card.Index}:transport=tap,ifname={host.PortOn(card.Name)},"
            + $"mac={MachineCards.MacOf(host, card.Index)},depth=128,gro=1"),
    ];

    private protected override async Task<Process> BootAsync()
    {
        await PrepareAsync();
        string[] arguments =
        [
            "--mount", "--pid", "--fork", "--kill-child", "sh", LabPaths.Asset("user-mode/boot"), host.Name,
            _image.Kernel, SystemdImage.Packages, .. KernelArguments,
        ];
        var launcher = Process.Start(new ProcessStartInfo("unshare", arguments) { WorkingDirectory = directory })!;
        while ((FirstProcess = ProcFs.Children(launcher.Id) is [var child] ? child : 0) == 0 && !launcher.HasExited)
        {
            await Task.Delay(5);
        }

        _first = FirstProcess == 0 ? null : Process.GetProcessById(FirstProcess);
        return launcher;
    }

    private protected override Task CutAsync()
    {
        _first?.Kill();
        return Task.CompletedTask;
    }

    private protected override async Task<string> EndAsync(int exitCode)
    {
        _first?.Dispose();
        _first = null;
        Directory.Delete(RunFolder, recursive: true);
        await UserModeShell.HangUpAsync(host);
        return EndOnConsole() ?? $"the kernel ended with {exitCode}";
    }

    private async Task PrepareAsync()
    {
        HostFiles.Write(host, topology, directory);
        Directory.CreateDirectory(RunFolder);
        new MachineCards(host, Home).MakeDisks();
        if (!File.Exists(Path.Combine(Home, RootDisk)))
        {
            (await Command.RunAsync(["cp", "--sparse=always", _image.Disk, Path.Combine(Home, RootDisk)]))
                .EnsureSuccess();
        }

        if (!_isPluggedIn)
        {
            _isPluggedIn = true;
            await Site.Switch.PlugInMachineAsync(host, CancellationToken.None);
            await UserModeShell.PlugInAsync(host);
            await File.WriteAllLinesAsync(
                Path.Combine(Home, "cables"),
                [
                    .. Cards.Select(card => $"link set vec{card.Index} name {card.Name}"),
                    $"link set {UserModeShell.Card} up",
                    $"address add {UserModeShell.Address}/64 dev {UserModeShell.Card} nodad",
                ]);
        }
    }
}
