using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.Driver;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm backups</c>.</summary>
internal sealed class VmBackupsCommand : ClusterCommand
{
    private readonly Argument<string> _where = new("GUEST|PLACE")
    {
        Description = "A guest that has scheduled backups, a directory on the hosts, or a repository as in nas:.",
    };

    /// <summary>Creates the command.</summary>
    public VmBackupsCommand(CommandEnvironment environment)
        : base("backups", "List the complete backups of guests.", environment)
    {
        Add(_where);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm backups /backup", "Also lists those of deleted guests and of other clusters."),
    ];

    /// <summary>A repository may be far away.</summary>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(4);

    /// <summary>Reads an argument that is the path of backups, or the name of their guest.</summary>
    public static string PlaceOf(CommandSession session, Argument<string> argument, Storage storage)
    {
        var given = session.Value(argument);
        return RepositoryPath.IsPlace(given)
            ? given
            : GuestBackups.PlaceOf(storage.Find("guest", GuestObjects.Agent, given), storage.Status.Cluster)
                ?? throw CommandFailure.Usage(argument.Name, given, "a path, since this guest has no schedule");
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var storage = await StorageCalls.ReadAsync(session, cancellation);
        var directory = PlaceOf(session, _where, storage);
        var hosts = storage.Status.Nodes
            .Where(node => node.IsPresent() && node.Drivers.Any(driver => driver.Name == "libvirt"));
        var found = await GuestBackups.ListAsync(
            directory, hosts.Select(node => node.Name), new SessionReader(session), cancellation);
        if (found.Count == 0)
        {
            session.Remark($"note: no host has a backup in {directory}. If there should be one, is that mounted?");
        }

        string[] fields = ["guest", "time", "size", "consistency", "node", "path", "verified"];
        return Listing.Print(session, fields, found.ConvertAll(Row));
    }

    private static object?[] Row((string Node, GuestBackup Backup) one) =>
    [
        one.Backup.Guest, $"{one.Backup.Time.ToDateTime():s}Z", (one.Backup.SizeBytes + (1 << 20) - 1) >> 20,
        one.Backup.Stopped ? "stopped" : one.Backup.Frozen ? "frozen" : "crash", one.Node, one.Backup.Path,
        !one.Backup.Verified ? "no" : one.Backup.Path.StartsWith('/') ? "yes" : "sampled",
    ];
}
