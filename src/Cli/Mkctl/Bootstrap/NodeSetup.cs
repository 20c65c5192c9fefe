using Microkernel.Cli.Connection;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Certificates;

namespace Microkernel.Cli.Bootstrap;

/// <summary>Where a node's configuration goes on this host.</summary>
/// <param name="ConfigurationFile">Settings of its core.</param>
/// <param name="Pki">Keys and certificates.</param>
internal sealed record NodeSetup(string ConfigurationFile, PkiDirectory Pki)
{
    /// <summary>Where the core's settings are, unless somebody says otherwise.</summary>
    public const string DefaultFile = "/etc/microkernel/microkerneld.yaml";

    /// <summary>Returns the addresses of one node among members, each <c>name=ID@host:port,host:port</c>.</summary>
    public static List<string> AddressesOf(string node, IEnumerable<string> members) =>
    [
        .. members.Where(member => member.StartsWith($"{node}=", StringComparison.Ordinal))
            .SelectMany(member => member.Split('@')[^1].Split('!')[0].Split(',')),
    ];

    /// <summary>Refuses to go over what is there.</summary>
    /// <exception cref="CommandFailure">This host belongs to a cluster.</exception>
    public void CheckFree(bool force)
    {
        var existing = new[] { ConfigurationFile, Pki.Node }.FirstOrDefault(File.Exists);
        if (existing is not null && !force)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"{existing} exists: this host belongs to a cluster.",
                "Let it leave with 'mkctl leave', then repeat with --force, which replaces its keys and settings.");
        }
    }

    /// <summary>Writes the settings of the core. A host that joins its cluster again keeps its own ones.</summary>
    /// <param name="cluster">Name of the cluster.</param>
    /// <param name="node">Name of the node.</param>
    /// <param name="members">All members, <c>name=ID@host:port</c>.</param>
    /// <param name="joins">Whether the cluster runs already.</param>
    /// <param name="listen">Where the core listens; null for its default.</param>
    /// <param name="clusterToken">The token of a restored cluster.</param>
    public void WriteConfiguration(
        string cluster, string node, IReadOnlyList<string> members, bool joins, string? listen,
        string clusterToken = "")
    {
        var lines = new List<string>
        {
            "# Settings of microkerneld: see 'microkerneld --help'.",
            $"cluster: {cluster}",
            $"node: {node}",
        };
        if (listen is not null)
        {
            lines.Add($"listen: '{listen}'");
        }

        if (Pki.Path != PkiDirectory.Default)
        {
            lines.Add($"pki-dir: {Pki.Path}");
        }

        if (Corosync.Runs)
        {
            lines.Add($"ring-port: {Corosync.PortBeside} # corosync has the default");
        }

        if (joins)
        {
            lines.Add("join-existing: true");
        }

        if (clusterToken.Length > 0)
        {
            lines.Add($"cluster-token: '{clusterToken}'");
        }

        lines.Add("initial-cluster:");
        lines.AddRange(members.Select(member => $"  - '{member}'"));
        var addresses = AddressesOf(node, members);
        if (joins && File.Exists(ConfigurationFile))
        {
            using var former = SettingsFile.Open(ConfigurationFile);
            var kept = LocalSettings.Kept(former.ReadToEnd(), string.Join('\n', lines), addresses);
            lines.InsertRange(lines.IndexOf("initial-cluster:"), kept);
        }

        // The core's default accepts only IPv4. The mark lets scripts still append a setting of their own.
        if (addresses.Exists(address => address.StartsWith('['))
            && SettingsFile.Entries(string.Join('\n', lines)).All(entry => entry.Groups["name"].Value != "listen"))
        {
            lines.Insert(
                lines.IndexOf("initial-cluster:"),
                $"{SettingsFile.KeptMark}listen: '[::]:{ServerAddress.DefaultPort}'");
        }

        PemFiles.WritePublic(ConfigurationFile, string.Join('\n', lines) + "\n");
    }
}
