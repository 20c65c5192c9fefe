using System.CommandLine;
using Microkernel.Api.Configuration;
using Microkernel.Core.Configuration;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.State;
using Microkernel.Linux;
using Microkernel.Store.Backups;

namespace Microkernel.Core.Hosting;

/// <summary>
/// <c>microkerneld restore</c>: makes this node's data directory from a backup. The daemon must not run.
/// </summary>
internal static class RestoreCommand
{
    /// <summary>Creates the command.</summary>
    /// <param name="load">Reads the daemon's settings from the command line, as for running it.</param>
    public static Command Create(Func<ParseResult, CoreOptions> load)
    {
        var file = new Argument<string>("FILE") { Description = "The file that mkctl backup wrote." };
        var token = new Option<string?>("--token")
        {
            Description =
                "Distinguishes the new cluster from the old one, and must be the same on each node. Required if "
                + "you restore the same backup again. Default: derived from the backup's checksum.",
        };
        var members = new Option<string[]>("--member")
        {
            Description =
                "A member of the new cluster, as in initial-cluster. Repeat it for each member, identically on "
                + "each node. Default: the members in the backup if nodes have joined or left, and otherwise "
                + "initial-cluster.",
        };
        var command = new Command(
            "restore", "Create a new cluster from a backup. Run this on each node, and then start the cores.")
        {
            file, token, members,
        };
        command.SetAction(parsed => Run(
            () => load(parsed), parsed.GetRequiredValue(file), parsed.GetValue(token), parsed.GetValue(members) ?? []));
        return command;
    }

    private static int Run(Func<CoreOptions> load, string file, string? token, string[] given)
    {
        try
        {
            var options = load();
            if (options.InitialCluster.Count == 0)
            {
                throw new CoreOptionsException("this host has not joined yet: give --node and --initial-cluster");
            }

            // The log's lock does not tell, because it was moved aside with the log.
            if (UnixSocket.IsServed(options.Socket))
            {
                throw new IOException(
                    $"a core is still running on {options.Socket}. Run 'systemctl stop microkerneld' on every node.");
            }

            var backup = BackupFile.Check(file);
            var stored = backup.Read(Tables.MemberList.Key, RestoredMembers.Nodes);
            if (RestoredMembers.Of(options, [.. given.Select(ClusterMember.Parse)], stored) is { } members)
            {
                options.InitialCluster = RestoredMembers.Renewed(members);
                token ??= RestoredMembers.Token(backup.Sha256, options.InitialCluster);
            }

            options.InitialCluster = RestoredMembers.Renewed(options.InitialCluster);
            RestoredTrust.Check(options, backup);
            Directory.CreateDirectory(options.DataDirectory);
            var raft = RaftOptionsFactory.Options(options);
            raft.ClusterId = options.Cluster;
            var used = StoreRestore.Write(backup, raft, options.DataDirectory, token, TimeProvider.System);
            if (options.BootTokenFile.Length > 0 || File.Exists(MemberFile.PathIn(options.DataDirectory)))
            {
                MemberFile.Write(
                    options.DataDirectory, options.Node, options.InitialCluster.Select(member => $"{member}"), used);
            }

            Console.WriteLine(
                $"{options.DataDirectory}: node {options.Node} of the new cluster {options.Cluster}#{used}, "
                + $"revision {backup.Revision}, {backup.Keys} keys.");
            Console.WriteLine(
                $"Its members: {string.Join(", ", options.InitialCluster.Select(member => member.Name))}.");
            return 0;
        }
        catch (CoreOptionsException e)
        {
            Console.Error.WriteLine($"microkerneld: {e.Message}");
            return 2;
        }
        catch (Exception e) when (e is IOException or InvalidDataException or UnauthorizedAccessException
            or ArgumentException or FormatException)
        {
            Console.Error.WriteLine($"microkerneld: nothing was restored: {e.Message}");
            return 1;
        }
    }
}
