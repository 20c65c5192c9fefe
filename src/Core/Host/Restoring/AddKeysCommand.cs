using System.CommandLine;
using Google.Protobuf;
using Microkernel.Core.Configuration;
using Microkernel.Model;
using Microkernel.Node.V1;

namespace Microkernel.Core.Restoring;

/// <summary><c>microkerneld add-keys</c>: completes a backup. The keys never pass through the API.</summary>
internal sealed class AddKeysCommand(Func<ParseResult, SettingSources> settings)
    : BackupCommand("add-keys", "Add this node's data keys and settings to a backup.", "no backup was written")
{
    protected override Task RunAsync(ParseResult parsed, string file, string? passphrase)
    {
        var sources = settings(parsed);
        var options = sources.Load();
        var needed = new OpenedBackup(file, passphrase: null).NeededKeys(() => options.Pki);
        using var text = sources.File is null ? TextReader.Null : SettingsFile.Open(sources.File);
        var keys = new BackupKeys
        {
            DataKeys = { needed.ToDictionary(key => key.Id, key => ByteString.CopyFrom(key.Bytes)) },
            Cluster = options.Cluster,
            Node = options.Node,
            Members = { options.InitialCluster.Select(member => $"{member}") },
            Settings = text.ReadToEnd(),
        };
        KeyEnvelope.Append(file, keys, passphrase ?? "");
        return Task.CompletedTask;
    }
}
