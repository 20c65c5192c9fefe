using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Kernel;
using Microkernel.Drivers.Drbd.Pools;
using Microkernel.Drivers.Drbd.Verification;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd.Backups;

/// <summary>Backs up one volume that is not a guest's. No action of the volume waits for that.</summary>
internal sealed class VolumeBackups(string name, BackupRunner runner, DrbdParts parts, DriverSetup setup)
{
    public const string Command = "admin-backup";

    private const string Code = "MK-VOLUME-BACKUP";

    /// <summary>What the last look has found, if this host is the one to back it up.</summary>
    private volatile Look? _own;

    /// <summary>The last one, which has the volume's parameters.</summary>
    public ResourceOperation? Operation { get; set; }

    /// <summary>An empty volume of the same name begins another series, so it displaces no backup.</summary>
    /// <param name="volume">As declared.</param>
    /// <param name="parameters">Its own.</param>
    /// <param name="created">When it was declared, as Unix time.</param>
    /// <exception cref="AgentArgumentException">A parameter is malformed.</exception>
    public static BackupSubject Read(VolumeSpec volume, AgentParameters parameters, string? created = null)
    {
        var reader = new ParameterReader(parameters, node: "");
        var schedule = BackupSchedule.Read(reader);
        var series = $"since-{DateTimeOffset.FromUnixTimeSeconds(long.Parse(created ?? "0", provider: null)):s}Z";
        var recorded = new Dictionary<string, string>(parameters.Values) { ["backup-series"] = series };
        return schedule is not null && volume.IsForGuest
            ? throw reader.Wrong("promoted-by", "cluster, since a guest's volumes are backed up with the guest")
            : new(volume.Name, PoolCatalogue.Volume.Name, [volume.Name], recorded)
            {
                Schedule = schedule,
                Series = series,
                Compresses = reader.Flag("backup-compress") == true,
                Code = Code,
                Command = $"mkctl agent run {volume.Name} {Command}",
            };
    }

    /// <summary>Whether a copy has every acknowledged write. Pure.</summary>
    public static bool IsCurrent(DrbdState state) => state.IsUpToDate && (state.IsPrimary || state.IsConnected);

    /// <summary>The primary backs it up, unless it has no disk. While there is none, a fixed host does. Pure.</summary>
    public static bool IsOwnTurn(DrbdState state, bool isFirst) => IsCurrent(state)
        && (state.IsPrimary || !state.Replications.Any(peer => peer.IsCurrent)
            || (isFirst && state.Connections.All(peer => peer.PeerRole != "Primary")));

    /// <summary>Returns why a backup of this host's copy would not count; null if it would. Pure.</summary>
    public static string? HindranceOf(DrbdState state, Finding finding, bool isGrowing) =>
        !IsCurrent(state) ? "this host's copy is not known to be current"
        : finding is Finding.Suspect or Finding.Promoted ? "this host's copy may be damaged"
        : isGrowing ? "it is being enlarged"
        : null;

    /// <summary>Starts a backup if one is due here, and returns the problem of one that was missed.</summary>
    /// <param name="tasks">What a look at the volume has found.</param>
    /// <param name="finding">Of its last verification.</param>
    /// <param name="isFilled">Whether it has its first content.</param>
    public ResourceProblem? Follow(VolumeTasks tasks, Finding finding, bool isFilled)
    {
        var own = _own = isFilled && IsOwnTurn(tasks.State, tasks.IsSource) ? new(tasks, finding) : null;
        // LVM cannot enlarge a logical volume that has a snapshot.
        if (own is null || (own.IsGrowing && File.Exists(own.Snapshot.Path)))
        {
            End();
            return null;
        }

        try
        {
            return runner.Follow(SubjectOf(own), () => SourceOf(own));
        }
        catch (AgentArgumentException e)
        {
            return new(Code, $"{name} is not backed up: {e.Message}.", "Correct that parameter.");
        }
    }

    /// <summary>Starts a backup to the schedule's target.</summary>
    public void Request()
    {
        var own = _own ?? throw new ResourceActionException("it is not this host's turn to back it up");
        runner.Request(SubjectOf(own), place: null, () => SourceOf(own), isAwaited: false);
    }

    /// <summary>The snapshot does not keep DRBD from stopping.</summary>
    public void End() => _ = runner.Cancel(name);

    private BackupSubject SubjectOf(Look look) =>
        Read(look.Tasks.Volume, Operation!.Parameters, Operation.Meta.GetValueOrDefault("created"));

    private SnapshotSource SourceOf(Look first) =>
        new(new(first.Tasks.Volume.Pool, setup.State), name, first.Snapshot, async ended =>
        {
            parts.Module.ForgetReading();
            return await parts.Module.LookAsync(name, ended) is { } state && _own is { } last
                ? HindranceOf(state, last.Finding, last.IsGrowing || state.SizeBytes != first.Snapshot.Bytes)
                : "it has passed to the other host";
        });

    private sealed record Look(VolumeTasks Tasks, Finding Finding)
    {
        public bool IsGrowing => Tasks.Next is VolumeTask.GrowCopy or VolumeTask.GrowDevice;

        public RawDevice Snapshot => new(
            LocalPool.PathOf(Tasks.Volume.Pool, PoolContents.SnapshotOf(Tasks.Volume.Name)), Tasks.State.SizeBytes);
    }
}
