using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Backups;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Looks after the guests that run here: their disks' sizes, CDs, state, agents and backups.</summary>
internal sealed class RunningGuests(
    GuestFiles files, VolumeHooks volumes, Hypervisor hypervisor, GuestProblems problems, GuestLinks links,
    DriverSetup setup)
{
    private readonly ConcurrentDictionary<string, GuestSpec> _guests = [];

    /// <summary>The size of each volume that its guest has been told.</summary>
    private readonly ConcurrentDictionary<string, long> _knownBytes = [];

    private readonly CdDrives _drives = new(files, hypervisor);
    private readonly BootWatch _boots = new(hypervisor, setup.Time);
    private readonly AgentWatch _agents = new(hypervisor.VirshAsync, setup.Time);
    private readonly GuestAddresses _addresses = new(hypervisor, setup.Time);

    public MachineState States { get; } = new(files);

    public GuestBackupRunner Backups { get; } = new(files, hypervisor, setup);

    public IEnumerable<GuestSpec> All => _guests.Values;

    /// <summary>Does what is due, and judges the guest.</summary>
    /// <param name="guest">Its process exists.</param>
    /// <param name="state">From libvirt; null if that does not answer.</param>
    /// <param name="operation">Has used up to half of its time.</param>
    public async Task<ResourceResult> TendAsync(GuestSpec guest, string? state, ResourceOperation operation)
    {
        _guests[guest.Name] = guest;
        var unsaved = FollowState(guest);
        var missedBackup = Backups.Follow(guest);
        var judged = DomainAgent.Judge(guest.Name, state);
        if (state?.StartsWith("running", StringComparison.Ordinal) != true)
        {
            _agents.Forget(guest.Name);
            return judged with { Attributes = [Report(guest, DomainAgent.ProblemOf(guest.Name, state))] };
        }

        var patience = operation.Timeout / 4;
        var qemu = QemuProcess.Find(guest.Process);
        var hasChannel = qemu is { HasAgentChannel: true };
        var asksAgent = hasChannel && operation.Action == ResourceAction.Monitor;
        var silence = asksAgent ? _agents.SilenceAsync(guest, patience) : Task.FromResult(TimeSpan.Zero);
        var cd = _drives.ChangeAsync(guest, operation.Action == ResourceAction.Reload, patience);
        var reports = AskAsync();
        var disks = AttachDisksAsync(guest, patience);
        if (!Backups.IsExporting(guest))
        {
            await AnnounceSizesAsync(guest, patience / guest.Disks.Count);
        }

        if (await silence >= guest.RestartsWhenSilentFor)
        {
            return new(Outcome.Failed, ResourceState.Failed, $"the guest agent of {guest.Name} does not answer");
        }

        var setting = (await Task.WhenAll(disks, cd)).OfType<string>().FirstOrDefault() ?? guest.Mistake
            ?? (unsaved is null ? null : $"its state is not saved: {unsaved}")
            ?? (qemu?.HasLostItsTpm() == true ? "its TPM has ended, and returns only with a restart" : null)
            ?? (hasChannel || guest.RestartsWhenSilentFor is null ? null : "its profile has no guest agent to ask");
        var hung = Backups.ProblemOfFreeze(guest) ?? AgentWatch.ProblemOf(guest.Name, await silence);
        var problem = new[] { hung, missedBackup, links.ProblemOf(guest.Name), ProblemOfSetting(guest.Name, setting) }
            .OfType<ResourceProblem>().MaxBy(one => one.IsCritical);
        return judged with { Attributes = [Report(guest, problem), .. await reports] };

        // An agent takes one question at a time.
        async Task<AttributeChange[]> AskAsync()
        {
            var mayAsk = await silence == TimeSpan.Zero && asksAgent;
            return guest.IsTrial
                ? [await _boots.LookAsync(guest, mayAsk, patience / 2)]
                : await _addresses.LookAsync(guest, mayAsk, patience / 2);
        }
    }

    /// <summary>Returns why the guest lacks a disk that was added to it; null if it has all.</summary>
    public Task<string?> AttachDisksAsync(GuestSpec guest, TimeSpan patience) => guest.AddedDisks.Count == 0
        ? Task.FromResult<string?>(null)
        : new AddedDisks(files, volumes, hypervisor).AttachAsync(guest, patience);

    /// <summary>Returns what tells, during a stop, whether a guest hangs. Its agent's silence is no proof.</summary>
    public Func<bool> WatchForHang(GuestSpec guest, StopBudget budget)
    {
        var before = _agents.IsSilent(guest.Name) ? VolumeHooks.RestOf(guest.Disks) : null;
        return () => before is not null && budget.HadTimeToReact && VolumeHooks.RestOf(guest.Disks) == before;
    }

    /// <summary>Returns why the last save of its state has failed.</summary>
    public string? FollowState(GuestSpec guest) =>
        guest.StateVolume is { } volume ? States.Follow(guest.Process, volume, setup.Session) : null;

    /// <summary>Comes after the end of a guest's process.</summary>
    public void Forget(GuestSpec guest)
    {
        Report(guest, null);
        _addresses.Forget(guest.Name);
        _guests.TryRemove(guest.Name, out _);
        _drives.Forget(guest.Name);
        _boots.Forget(guest.Name);
        _agents.Forget(guest.Name);
        foreach (var volume in guest.Disks)
        {
            _knownBytes.TryRemove(volume, out _);
        }
    }

    private static ResourceProblem? ProblemOfSetting(string guest, string? flaw) => flaw is null ? null : new(
        "MK-GUEST-SETTING", $"{guest} does not run as declared: {flaw}.", "Fix that; it keeps running.");

    private AttributeChange Report(GuestSpec guest, ResourceProblem? problem) =>
        problems.Set(guest.Name, ProblemSource.Monitor, problem);

    private async Task AnnounceSizesAsync(GuestSpec guest, TimeSpan patience)
    {
        foreach (var volume in guest.Disks)
        {
            var bytes = VolumeHooks.BytesOf(volume);
            if (bytes > _knownBytes.GetValueOrDefault(volume)
                && await hypervisor.TryAnnounceSizeAsync(guest.Name, VolumeHooks.DeviceOf(volume), bytes, patience))
            {
                _knownBytes[volume] = bytes;
            }
        }
    }
}
