using System.Diagnostics;
using System.Globalization;
using Microkernel.EndToEnd.Machines;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Site;

/// <summary>The power of a host that is a virtual machine: it is on while its QEMU runs.</summary>
/// <remarks>
/// The first start resumes <see cref="SavedState"/>; each later one boots, as after a power cut, and so does each with
/// Xen or another board.
/// </remarks>
public sealed class MachineChassis(HostSpec host, LabTopology topology, string directory) : IChassis
{
    private static readonly TimeSpan PowerDeadline = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ResumeTimeout = TimeSpan.FromMinutes(4);

    // Sockets have short paths: the site runs in the lab's directory.
    private readonly string _home = Path.Combine("hosts", host.Name);
    private readonly SemaphoreSlim _button = new(1, 1);
    private Process? _qemu;

    /// <inheritdoc/>
    public bool IsOn => _qemu is { HasExited: false };

    /// <inheritdoc/>
    public int FirstProcess => _qemu?.Id ?? 0;

    /// <inheritdoc/>
    public async Task TurnOnAsync(CancellationToken cancellationToken)
    {
        await _button.WaitAsync(cancellationToken);
        try
        {
            if (!IsOn)
            {
                await StartAsync(cancellationToken);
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
            if (IsOn)
            {
                _qemu!.Kill();
                await _qemu.WaitForExitAsync(cancellationToken).WaitAsync(PowerDeadline, cancellationToken);
            }
        }
        finally
        {
            _button.Release();
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _qemu?.Dispose();
        _button.Dispose();
    }

    private async Task StartAsync(CancellationToken cancellationToken)
    {
        var cards = await MachineHome.PrepareAsync(host, topology, directory, cancellationToken);
        var disk = Path.Combine(_home, MachineHome.Disk);
        if (host.Machine!.IsDiskless)
        {
            Run([.. QemuLine.OfDiskless(_home), .. cards.Options]);
        }
        else if (host.Machine.HasXen)
        {
            await MachineHome.MakeDiskAsync(_home, MachineImage.Disk, cancellationToken);
            Run([.. QemuLine.OfXen(_home), .. cards.Options]);
        }
        else if (File.Exists(disk) || cards.Board.Length > 0)
        {
            await MachineHome.MakeDiskAsync(_home, MachineImage.Disk, cancellationToken);
            Run([.. QemuLine.Of(_home), .. cards.Board, .. cards.Options]);
        }
        else if (SavedState.Exists)
        {
            File.Copy(SavedState.Disk, disk);
            Run([.. QemuLine.Of(_home), "-loadvm", SavedState.Tag]);
            await JoinAsync(cards, cancellationToken);
        }
        else
        {
            await MachineHome.MakeDiskAsync(_home, MachineImage.Disk, cancellationToken);
            Run(QemuLine.Of(_home, QemuLine.NoLab));
        }
    }

    private void Run(IReadOnlyList<string> line)
    {
        using var previous = _qemu;
        _qemu = MachineHome.Run(line, _home, directory);
    }

    // A machine that resumes has no network cards and no disks yet, no name, and yesterday's time.
    private async Task JoinAsync(MachineCards cards, CancellationToken cancellationToken)
    {
        await using (var monitor = await QemuMonitor.ConnectAsync(
            Path.Combine(_home, MachineHome.MonitorSocket), cancellationToken))
        {
            foreach (var (command, arguments) in cards.Commands)
            {
                await monitor.ExecuteAsync(command, arguments, cancellationToken);
            }
        }

        var now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() / 1000m;
        const string Join = "date -s \"@$0\" && mkdir -p /run/host"
            + " && mount -t 9p -o trans=virtio,version=9p2000.L,msize=262144 host /run/host && exec sh /run/host/boot";
        var agent = new GuestAgent(Path.Combine(_home, MachineHome.AgentSocket));
        (await agent.ExecuteAsync(
            ["sh", "-c", Join, now.ToString(CultureInfo.InvariantCulture)], null, ResumeTimeout, cancellationToken))
            .EnsureSuccess();
    }
}
