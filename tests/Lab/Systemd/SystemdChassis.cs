using System.Diagnostics;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Site;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Systemd;

/// <summary>The power of a host with systemd: it stays on through a reboot, and goes with a poweroff or a cut.</summary>
/// <remarks>How each boot ended is a line of the host's <c>log/power.log</c>; see <see cref="SystemdHost.BootEnds"/>.</remarks>
public sealed class SystemdChassis(HostSpec host, LabTopology topology, string directory) : IChassis
{
    // Of systemd-nspawn(1).
    private const int ExitForReboot = 133;

    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(20);
    private readonly SemaphoreSlim _button = new(1, 1);
    private readonly HostControlGroup _group = new(Path.Combine(directory, "hosts", host.Name));
    private Task _running = Task.CompletedTask;
    private volatile bool _isCut;

    /// <inheritdoc/>
    public bool IsOn => !_running.IsCompleted;

    /// <inheritdoc/>
    public int FirstProcess { get; private set; }

    private string Home => Path.Combine(directory, "hosts", host.Name);

    /// <summary>Boots the host unless it is on. Returns when its systemd runs and its cables are plugged in.</summary>
    public async Task TurnOnAsync(CancellationToken cancellationToken)
    {
        await _button.WaitAsync(cancellationToken);
        try
        {
            if (!IsOn)
            {
                _isCut = false;
                _running = RunAsync(await BootAsync());
            }
        }
        finally
        {
            _button.Release();
        }
    }

    /// <inheritdoc/>
    public async Task TurnOffAsync(CancellationToken cancellationToken)
    {
        await _button.WaitAsync(cancellationToken);
        try
        {
            _isCut = true;
            if (_group.IsPopulated)
            {
                _group.Kill();
            }
        }
        finally
        {
            _button.Release();
        }

        await _running.WaitAsync(Deadline, cancellationToken);
    }

    /// <inheritdoc/>
    public void Dispose() => _button.Dispose();

    private async Task RunAsync(Process first)
    {
        for (var nspawn = first; nspawn is not null;)
        {
            await nspawn.WaitForExitAsync();
            await _button.WaitAsync();
            try
            {
                var end = _isCut ? SystemdHost.PowerCut : nspawn.ExitCode switch
                {
                    ExitForReboot => SystemdHost.Reboot,
                    0 => SystemdHost.PowerOff,
                    var code => $"systemd-nspawn ended with {code}",
                };
                nspawn.Dispose();
                await ClearAwayAsync();
                await File.AppendAllLinesAsync(Path.Combine(Home, SystemdHost.PowerLog), [end]);
                nspawn = end == SystemdHost.Reboot ? await BootAsync() : null;
            }
            finally
            {
                _button.Release();
            }
        }
    }

    private async Task<Process> BootAsync()
    {
        HostFiles.Write(host, topology, directory);
        var shared = Directory.CreateDirectory(Path.Combine(directory, "shared-disk"));
        shared.UnixFileMode |= UnixFileMode.OtherRead | UnixFileMode.OtherWrite | UnixFileMode.OtherExecute;
        Directory.CreateDirectory(_group.Folder);
        string[] arguments =
        [
            "--mount", "sh", LabPaths.Asset("systemd/boot"), host.Name, SystemdImage.Root, SystemdImage.FirstUser, _group.Folder,
            $"--bind={shared.FullName}:/srv/shared",
            $"--bind-ro={SystemdImage.Packages}:/srv/packages",
            $"--bind-ro={Path.Combine(LabPaths.Repository, "artifacts", "publish")}:{SystemdImage.ProgramsOnHost}",
            // Where programs look for .NET by themselves.
            $"--bind-ro={Path.GetDirectoryName(LabPaths.DotNet)}:/usr/share/dotnet",
        ];
        var nspawn = Process.Start(new ProcessStartInfo("unshare", arguments) { WorkingDirectory = directory })!;
        for (var waited = Stopwatch.StartNew(); (FirstProcess = FindSystemd(nspawn.Id)) == 0; await Task.Delay(LookInterval))
        {
            if (nspawn.HasExited || waited.Elapsed > Deadline)
            {
                nspawn.Dispose();
                await ClearAwayAsync();
                var console = await File.ReadAllLinesAsync(Path.Combine(Home, "log", "console.log"));
                throw new InvalidOperationException($"'{host.Name}' does not boot: {string.Join(' ', console.TakeLast(5))}");
            }
        }

        await Site.Switch.PlugInAsync(host, FirstProcess, CancellationToken.None);
        return nspawn;
    }

    private static int FindSystemd(int below) =>
        ProcFs.Name(below) == "systemd" ? below : ProcFs.Children(below).Select(FindSystemd).FirstOrDefault(found => found != 0);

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
