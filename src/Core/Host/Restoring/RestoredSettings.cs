using Microkernel.Api.Configuration;
using Microkernel.Api.Security;
using Microkernel.Core.Configuration;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.State;
using Microkernel.Model;

namespace Microkernel.Core.Restoring;

/// <summary>The file of settings for a reinstalled host, made from a complete backup.</summary>
/// <param name="Text">What the file is to hold.</param>
/// <param name="LeftOut">Settings of the node that took the backup, which may not suit this host.</param>
internal sealed record RestoredSettings(string Text, IReadOnlyList<string> LeftOut)
{
    private static readonly string[] Membership =
        ["cluster", "node", "initial-cluster", "join-existing", "cluster-token"];

    private static readonly string[] Shared = ["insecure", "tls-cert", "tls-key", "tls-ca", "store-quota", "ring-port"];

    /// <summary>Validates the settings before their file exists.</summary>
    public CoreOptions Load(SettingSources sources)
    {
        var draft = Path.GetTempFileName();
        try
        {
            File.WriteAllText(draft, Text);
            return (sources with { File = draft }).Load();
        }
        finally
        {
            File.Delete(draft);
        }
    }

    /// <exception cref="ArgumentException">The backup is not complete, or has no such member.</exception>
    public static RestoredSettings Of(OpenedBackup backup, string node, IReadOnlyList<ClusterMember> given)
    {
        var keys = backup.Keys ?? throw new ArgumentException(
            "this host has no settings. Give --passphrase-file if the backup holds the keys, or else put back the "
            + "host's /etc/microkernel.");
        var members = RestoredMembers.Renewed(
            given.Count > 0 ? given
            : backup.File.Read(Tables.MemberList.Key) is [var list] ? MemberList.Parse(list.Value)
            : keys.Members.Select(ClusterMember.Parse));
        var self = members.FirstOrDefault(member => member.Name == node) ?? throw new ArgumentException(
            $"--node: '{node}': expected one of {string.Join(", ", members.Select(member => member.Name))}.");
        var entries = SettingsFile.Entries(keys.Settings)
            .Select(entry => (Name: entry.Groups["name"].Value, Text: entry.Value))
            .Where(entry => !Membership.Contains(entry.Name)).ToList();
        var kept = entries.FindAll(entry => node == keys.Node || Shared.Contains(entry.Name));
        if (!kept.Exists(entry => entry.Name == "listen"))
        {
            var any = self.Addresses.Any(address => address.StartsWith('[')) ? "[::]" : "0.0.0.0";
            kept.Add(("listen", $"listen: '{any}:{PeerDialer.Split(self.Addresses[0]).Port}'"));
        }

        string[] lines =
        [
            "# Settings of microkerneld: see 'microkerneld --help'.",
            $"cluster: '{keys.Cluster}'",
            $"node: '{node}'",
            .. kept.Select(entry => entry.Text),
            "initial-cluster:",
            .. members.Select(member => $"  - '{member}'"),
        ];
        return new(
            string.Join('\n', lines) + "\n",
            [.. entries.Select(entry => entry.Name).Except(kept.Select(entry => entry.Name))]);
    }
}
