using System.CommandLine;
using Microkernel.Core.Configuration;
using Microkernel.Kernel.Configuration;
using Microkernel.Security.Certificates;

namespace Microkernel.Core.Restoring;

/// <summary><c>microkerneld restore</c>: makes this node's data directory from a backup.</summary>
internal sealed class RestoreCommand : BackupCommand
{
    private readonly Func<ParseResult, SettingSources> _settings;
    private readonly Option<string?> _token = new("--token")
    {
        Description =
            "Distinguishes the new cluster from the old one, and must be the same on each node. Required if "
            + "you restore the same backup again. Default: derived from the backup's checksum.",
    };

    private readonly Option<string[]> _members = new("--member")
    {
        Description =
            "A member of the new cluster, as in initial-cluster. Repeat it for each member, identically on "
            + "each node. Default: the members in the backup if nodes have joined or left, and otherwise "
            + "initial-cluster.",
    };

    private readonly Option<bool> _hold = new("--hold")
    {
        Description = "Stop the old core, set its log aside, and have the new cluster wait for 'mkctl resume'.",
    };

    public RestoreCommand(Func<ParseResult, SettingSources> settings)
        : base("restore", "Create a new cluster from a backup. Run this on each node, and then start the cores.",
            "nothing was restored")
    {
        _settings = settings;
        Add(_token);
        Add(_members);
        Add(_hold);
    }

    protected override async Task RunAsync(ParseResult parsed, string file, string? passphrase)
    {
        var sources = _settings(parsed);
        var isReinstalled = sources.File is not null && !File.Exists(sources.File)
            && (parsed.GetValue(_hold) || passphrase is not null);
        var known = isReinstalled ? null : sources.Load();
        if (known is not null && parsed.GetValue(_hold))
        {
            RestoredTrust.CheckName(known);
        }

        var backup = new OpenedBackup(file, passphrase);
        List<ClusterMember> members = [.. (parsed.GetValue(_members) ?? []).Select(ClusterMember.Parse)];
        var settings = isReinstalled
            ? RestoredSettings.Of(backup, sources.Flags.GetValueOrDefault("node", Environment.MachineName), members)
            : null;
        var options = known ?? settings!.Load(sources);
        var restoration = new Restoration(options, backup, Console.Out, TimeProvider.System)
        {
            Members = members,
            Token = parsed.GetValue(_token),
        };
        if (parsed.GetValue(_hold))
        {
            await restoration.ReplaceAsync(new OldCore(options, sources.File, TimeProvider.System));
        }
        else
        {
            restoration.Write();
        }

        if (settings is not null)
        {
            PemFiles.WritePublic(Path.GetFullPath(sources.File!), settings.Text);
            Console.WriteLine(settings.LeftOut.Count == 0
                ? $"Wrote {sources.File}."
                : $"Wrote {sources.File}. Add these settings of {backup.Keys!.Node} if this host needs them too: "
                    + $"{string.Join(", ", settings.LeftOut)}.");
        }
    }
}
