using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Failures;
using Microkernel.Driver;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary><c>mkctl volume backups</c>.</summary>
internal sealed class VolumeBackupsCommand : ClusterCommand
{
    private readonly Argument<string> _where = new("VOLUME|PLACE")
    {
        Description = "A volume that has scheduled backups, a directory on the hosts, or a repository as in nas:.",
    };

    /// <summary>Creates the command.</summary>
    public VolumeBackupsCommand(CommandEnvironment environment)
        : base("backups", "List the complete backups of a volume, or all in a place.", environment)
    {
        Add(_where);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl volume backups data", "For one every night: mkctl set data backup-directory=/backup"),
    ];

    /// <summary>A repository may be far away.</summary>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(4);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var (storage, given) = (await StorageCalls.ReadAsync(session, cancellation), session.Value(_where));
        var volume = RepositoryPath.IsPlace(given) ? null : storage.Find("volume", StorageObjects.VolumeAgent, given);
        var place = volume is null ? given : GuestBackups.PlaceOf(volume, storage.Status.Cluster)
            ?? throw CommandFailure.Usage(_where.Name, given, "a path, since this volume has no schedule");
        var pool = (volume is null ? storage.Pools : [storage.PoolOfVolume(given)])
            .FirstOrDefault(one => one.Running.Count > 0)
            ?? throw new CommandFailure(ExitCodes.Refused, "No pool runs that could read them.", "See 'mkctl status'.");
        var found = await GuestBackups.ListAsync(
            place, pool.Running, new StoredVolumes(pool, new SessionReader(session)).ListAsync, cancellation);
        var rows = found.ConvertAll(one => new object?[]
        {
            one.Backup.Guest, $"{one.Backup.Time.ToDateTime():s}Z", (one.Backup.SizeBytes + (1 << 20) - 1) >> 20,
            one.Node, one.Backup.Path, one.Backup.Verified ? "yes" : "no",
        });
        return Listing.Print(session, ["name", "time", "size", "node", "path", "good"], rows);
    }
}
