using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>
/// Has libvirt serve a guest's disks by NBD, as they were at one moment (ADR 0069). QEMU keeps what the guest
/// overwrites in scratch files on this host, and fails the guest's write if it cannot.
/// </summary>
internal sealed class BackupExport(GuestSpec guest, QemuProcess qemu, GuestFiles files, Hypervisor hypervisor)
    : IBackupSource
{
    /// <summary>Allocated beyond the end of each scratch file, and left free besides for the host.</summary>
    private const long ReserveBytes = 1L << 30;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);
    private static readonly HostTool Fallocate = new("fallocate", "util-linux", Patience);
    private static readonly HostTool QemuImg = new("qemu-img", "qemu-utils", Patience) { EndsWithDriver = true };
    private static readonly HostTool NbdCopy = new("nbdcopy", "libnbd-bin", Patience);
    private static readonly HostTool Shell = new("sh", "dash", TimeSpan.FromDays(30));

    private readonly long[] _allocated = new long[guest.Disks.Count];
    private Task _thawing = Task.CompletedTask;
    private Action? _endGuard;

    public GuestFreeze Freeze { get; } = new(guest.Name, files.PrivateOf(guest.Name, "frozen"), hypervisor.VirshAsync);

    /// <summary>Whether <see cref="EndAsync"/> has work, which an earlier driver may have left.</summary>
    public bool IsOpen => File.Exists(JobMark) || Freeze.MayBeFrozen;

    private string JobMark => files.PrivateOf(guest.Name, "backup.xml");

    private string Socket => $"{qemu.Folder}/backup.sock";

    /// <summary>A local file, because a process that hangs on the target must not hold the volume open.</summary>
    private string StateCopy => files.PrivateOf(guest.Name, "backup-state");

    public string AddressOf(string volume) => volume == guest.StateVolume
        ? StateCopy
        : $"nbd+unix:///{DiskXml.TargetOf(guest.Disks.ToList().IndexOf(volume))}?socket={Socket}";

    public long BytesOf(string volume) => VolumeHooks.BytesOf(volume);

    public string[] ReaderOf(string volume) => volume == guest.StateVolume ? ["cat", StateCopy]
        : NbdCopy.Problem is { } missing ? throw new ResourceActionException(missing)
        : [NbdCopy.Name, AddressOf(volume), "-"];

    public async Task<Consistency> BeginAsync(CancellationToken ended)
    {
        // It has no timer to free.
        var guarded = new CancellationTokenSource();
        _endGuard = guarded.Cancel;
        _ = GuardAsync(guarded.Token);
        RequireRoom(guest.Disks.Sum(disk => Math.Min(ReserveBytes, VolumeHooks.BytesOf(disk))));
        await File.WriteAllTextAsync(JobMark, Definition(), CancellationToken.None);
        var isFrozen = guest.FreezesForBackups && qemu.HasAgentChannel && await Freeze.FreezeAsync();
        using var limit = new CancellationTokenSource(Patience);
        await hypervisor.VirshAsync(limit.Token, "backup-begin", guest.Name, JobMark);
        await TendAsync();
        if (guest.StateVolume is { } state)
        {
            await QemuImg.RunAsync(ended, "convert", "-f", "raw", "-O", "raw", VolumeHooks.DeviceOf(state), StateCopy);
        }

        return isFrozen ? Consistency.Frozen : Consistency.Crash;
    }

    /// <summary>Keeps space allocated ahead of QEMU, so that nobody else takes it, and thaws the guest.</summary>
    /// <exception cref="ResourceActionException">It runs short, and the export must end at once.</exception>
    public async Task TendAsync()
    {
        RequireRoom(0);
        foreach (var (index, disk) in guest.Disks.Index())
        {
            var ahead = Math.Min(ReserveBytes, VolumeHooks.BytesOf(disk));
            var wanted = new FileInfo(ScratchOf(index)).Length + ahead;
            if (wanted - _allocated[index] > ahead / 8)
            {
                // Some file systems cannot, and then the free space alone has to do.
                await Fallocate.TryRunAsync(CancellationToken.None, "-n", $"--length={wanted}", ScratchOf(index));
                _allocated[index] = wanted;
            }
        }

        if (_thawing.IsCompleted)
        {
            _thawing = Freeze.ThawAsync();
        }
    }

    /// <summary>Makes one attempt to end the job and thaw the guest.</summary>
    public async Task EndAsync()
    {
        if (File.Exists(JobMark) && (await hypervisor.TryVirshAsync(Patience, "domjobabort", guest.Name) is not null
            || await hypervisor.TryVirshAsync(Patience, "domjobinfo", guest.Name) is { } job && IsIdle(job)))
        {
            File.Delete(JobMark);
        }

        await _thawing;
        await Freeze.ThawAsync();
        _endGuard?.Invoke();
        File.Delete(StateCopy);

        static bool IsIdle(string job) => job.Contains("None", StringComparison.Ordinal);
    }

    /// <summary>Runs a process that ends the export if this driver ends, since nobody would tend it then.</summary>
    private Task<ToolResult> GuardAsync(CancellationToken ended)
    {
        const string Script = """
            exec >/dev/null 2>&1
            tail --pid="$1" --follow /dev/null || exit
            [ ! -e "$2" ] || virsh --connect qemu:///system "domjobabort $0; domfsthaw $0"
            """;
        return Shell.TryRunAsync(ended, "-c", Script, guest.Name, $"{Environment.ProcessId}", JobMark);
    }

    private void RequireRoom(long bytes)
    {
        if (new DriveInfo(qemu.Folder).AvailableFreeSpace < bytes + ReserveBytes)
        {
            throw new ResourceActionException(
                $"{Path.GetDirectoryName(qemu.Folder)} has too little room for what the guest overwrites meanwhile");
        }
    }

    private string ScratchOf(int disk) => $"{qemu.Folder}/backup-{disk}.qcow2";

    private string Definition() => $"""
        <domainbackup mode="pull">
          <server transport="unix" socket="{Socket}"/>
          <disks>{string.Concat(guest.Disks.Select((_, index) => DiskOf(index)))}</disks>
        </domainbackup>
        """;

    private string DiskOf(int index) =>
        $"<disk name='{DiskXml.TargetOf(index)}' type='file'><scratch file='{ScratchOf(index)}'/></disk>";
}
