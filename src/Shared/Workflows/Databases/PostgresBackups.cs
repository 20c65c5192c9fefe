using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Workflows;

/// <summary>The objects by which pgBackRest backs a database up. With its File, the members archive WAL.</summary>
internal static class PostgresBackups
{
    public const string Scripts = "/usr/share/microkernel/patroni";

    public static string FileOf(string database) => $"{database}-pgbackrest";

    public static async Task<(List<Object> Objects, List<string> Notes)> ExpandAsync(
        PostgresBackupRecipe recipe, IReadOnlyList<Object> all, IClusterReader cluster, CancellationToken ct)
    {
        var name = recipe.Database;
        var parts = PostgresObjects.Find(name, all);
        var port = parts.Select(one => one.Metadata.Labels.GetValueOrDefault(Databases.PortLabel)).OfType<string>()
            .FirstOrDefault() ?? throw DatabaseMembers.NotFound(name);
        if (parts.Exists(one => one.File is not null && one.Name() == FileOf(name)))
        {
            throw Mistakes.Refused(
                "directory", $"{name} has backups already", $"To change them: mkctl edit file {FileOf(name)}");
        }

        if (parts.Find(one => one.File?.Text.Contains("archive_command:", StringComparison.Ordinal) == true) is { } own)
        {
            throw Mistakes.Refused(
                "directory", $"{name} archives its WAL by a command of your own",
                $"End your own scheduled backups, and remove archive_command: mkctl edit file {own.Name()}");
        }

        await new PostgresHosts(name, PostgresObjects.HostsOf(name, parts), cluster, ct)
            .RequireRepositoryAsync("directory", recipe.Directory);
        var objects = Of(name, recipe.Directory, port);
        NewNames.Require(all, objects);
        return (objects, [$"Archiving and the first backup begin after a restart: mkctl restart {name}"]);
    }

    public static List<Object> Of(string name, string directory, string port)
    {
        var settings = $"""
            [global]
            repo1-path={directory}
            repo1-retention-full=2
            repo1-bundle=y
            compress-type=zst
            start-fast=y
            log-level-file=off
            lock-path=/run/postgresql/pgbackrest

            [{name}]
            pg1-path={PatroniSettings.DataDirectoryOf(name)}
            pg1-port={port}

            """;
        var job = StorageObjects.Resource($"{name}-backup", "schedule:job", new()
        {
            ["calendar"] = "01:00",
            ["command"] = $"python3 -BEs {Scripts}/backup.py {name}",
            ["user"] = "postgres",
            ["repeatable"] = "true",
        });
        var needs = StorageObjects.Needs(job.Name(), name, isPromoted: true);
        needs.Single(one => one.Colocation is not null).Colocation.Influence = false;
        // A switchover must not wait until a backup has ended.
        needs.Single(one => one.Order is not null).Order.Symmetrical = false;
        var file = new FileSpec { Path = $"/etc/microkernel/patroni/{name}/pgbackrest.conf", Text = settings };
        List<Object> objects = [new() { Metadata = new() { Name = FileOf(name) }, File = file }, job, .. needs];
        objects.ForEach(made => made.Metadata.Labels[Databases.Label] = name);
        return objects;
    }
}
