using System.Diagnostics;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Site;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Systemd;

/// <summary>The power of a host that systemd-nspawn boots on the machine's kernel.</summary>
public sealed class ContainerChassis(HostSpec host, LabTopology topology, string directory)
    : SystemdChassis(Path.Combine(directory, "hosts", host.Name))
{
    // Of systemd-nspawn(1).
    private const int ExitForReboot = 133;

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(20);
    private readonly HostControlGroup _group = new(Path.Combine(directory, "hosts", host.Name));

    private protected override async Task<Process> BootAsync()
    {
        HostFiles.Write(host, topology, directory);
        var shared = Directory.CreateDirectory(Path.Combine(directory, "shared-disk"));
        shared.UnixFileMode |= UnixFileMode.OtherRead | UnixFileMode.OtherWrite | UnixFileMode.OtherExecute;
        Directory.CreateDirectory(_group.Folder);
        string[] arguments =
        [
            "--mount", "sh", LabPaths.Asset("systemd/boot"), host.Name, SystemdImage.RootOf(host),
            SystemdImage.FirstUser,
            _group.Folder, $"--bind={shared.FullName}:/srv/shared",
            $"--bind-ro={SystemdImage.Packages}:/srv/packages",
            $"--bind-ro={Path.Combine(LabPaths.Repository, "artifacts", "publish")}:{SystemdImage.ProgramsOnHost}",
            // Where programs look for .NET by themselves.
            $"--bind-ro={Path.GetDirectoryName(LabPaths.DotNet)}:/usr/share/dotnet",
        ];
        var nspawn = Process.Start(new ProcessStartInfo("unshare", arguments) { WorkingDirectory = directory })!;
        for (var waited =
            Stopwatch.StartNew(); (FirstProcess = FindSystemd(nspawn.Id)) == 0; await Task.Delay(LookInterval))
        {
            if (nspawn.HasExited || waited.Elapsed > Deadline)
            {
                nspawn.Dispose();
                await ClearAwayAsync();
                var console = await File.ReadAllLinesAsync(Path.Combine(Home, "log", "console.log"));
                throw new InvalidOperationException(
                    $"'{host.Name}' does not boot: {string.Join(' ', console.TakeLast(5))}");
            }
        }

        await Site.Switch.PlugInAsync(host, FirstProcess, CancellationToken.None);
        return nspawn;
    }

    private protected override async Task CutAsync()
    {
        if (_group.IsPopulated)
        {
            var (line, input) = Site.Switch.Silence(host);
            await Command.RunAsync(line, input, null, CancellationToken.None);
            _group.Kill();
        }
    }

    private protected override async Task<string> EndAsync(int exitCode)
    {
        await ClearAwayAsync();
        return exitCode switch
        {
            ExitForReboot => SystemdHost.Reboot,
            0 => SystemdHost.PowerOff,
            _ => $"systemd-nspawn ended with {exitCode}",
        };
    }

    private static int FindSystemd(int below) =>
        ProcFs.Name(below) == "systemd"
            ? below
            : ProcFs.Children(below).Select(FindSystemd).FirstOrDefault(found => found != 0);

    private async Task ClearAwayAsync()
    {
        _group.Kill();
        while (_group.IsPopulated)
        {
            await Task.Delay(LookInterval);
        }

        _group.Remove();
        await Site.Switch.UnplugAsync(host, CancellationToken.None);
    }
}
