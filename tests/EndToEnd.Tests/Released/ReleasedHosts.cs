using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Processes;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Certificates;
using Microkernel.Security.Identities;
using Microkernel.Security.Sealing;

namespace Microkernel.EndToEnd.Tests.Released;

/// <summary>
/// The hosts of the demonstration with what a released version had left on their disks: log, snapshots, keys, settings
/// (<c>tests/Released/README.md</c>).
/// </summary>
internal sealed class ReleasedHosts(string version)
{
    private const string Upgraded = "upgraded";

    private string Data => Path.Combine(LabPaths.Repository, "tests", "Released", version);

    private string Programs => Path.Combine(LabPaths.Repository, "artifacts", "released", version);

    /// <summary>Makes each daemon that starts on a node from now on the one of today.</summary>
    public static void InstallCurrentPrograms(ClusterNode node) =>
        File.WriteAllText(Path.Combine(node.Host.Home, Upgraded), "");

    /// <summary>Returns what is missing to run the version's own programs; null for nothing.</summary>
    public string? MissingPrograms() => File.Exists(Path.Combine(Programs, ClusterPrograms.Core))
        ? null
        : $"Version {version} is not built: run 'make released'.";

    /// <summary>Returns the path of a file that is kept of the version.</summary>
    public string PathOf(string file) => Path.Combine(Data, file);

    /// <summary>Returns the path of one of the version's own programs, as hosts see it.</summary>
    public string ProgramOnHost(string program) => LabPaths.OnHost(Path.Combine(Programs, program));

    /// <summary>Puts the data onto the hosts of a lab, which are off.</summary>
    /// <param name="lab">The lab.</param>
    /// <param name="ownPrograms">Whether the version's own programs start on it; else those of today.</param>
    /// <param name="cancellationToken">Ends it early.</param>
    public async Task<Cluster> InstallAsync(Lab lab, bool ownPrograms, CancellationToken cancellationToken)
    {
        var cluster = Cluster.Install(lab, Scenario.ClusterName, launcher: ownPrograms ? WriteLauncher(lab) : null);
        string[] unpack =
        [
            "tar", "--extract", "--zstd", "--same-permissions", "--no-same-owner", "--directory", lab.Directory,
            "--file", PathOf("hosts.tar.zst"),
        ];
        (await Command.RunAsync(unpack, cancellationToken: cancellationToken)).EnsureSuccess();
        RenewCertificates(cluster);
        return cluster;
    }

    /// <summary>Writes a program that runs the released program of the same name in place of one of today.</summary>
    private string WriteLauncher(Lab lab)
    {
        var path = Path.Combine(lab.Directory, "shared", "released");
        File.WriteAllText(path, $"""
            #!/bin/sh
            [ ! -e /run/host/{Upgraded} ] || exec "$@"
            program={LabPaths.OnHost(Programs)}/$(basename "$1")
            shift
            exec "$program" "$@"

            """);
        File.SetUnixFileMode(path, File.GetUnixFileMode(path) | UnixFileMode.UserExecute);
        return "/run/lab/released";
    }

    /// <summary>
    /// Certificates of nodes live 90 days, and this data for years: its own authority issues new ones.
    /// </summary>
    private static void RenewCertificates(Cluster cluster)
    {
        var founder = PkiOf(cluster.Nodes.Values.Single(node => File.Exists(PkiOf(node).FoundingAuthority)));
        var found = BootstrapAuthority.Read(founder.FoundingAuthority)!;
        var purpose = BootstrapAuthority.KeyPurpose(CertificateAuthority.FingerprintOf(found.Certificate));
        using var authority = CertificateAuthority.Load(
            found.Certificate, new DataKeyRing(DataKeyFile.Read(founder.DataKeys)).Open(found.SealedKey, purpose));
        foreach (var node in cluster.Nodes.Values)
        {
            using var key = new KeyRequest();
            using var certificate = authority.Issue(
                new CertificateSubject(Scenario.ClusterName, Role.Node, node.Name), key.PublicKey,
                CoreConfiguration.HostsOf(node.Host.Spec, cluster.Lab.Topology), TimeProvider.System.GetUtcNow(),
                ClusterBootstrap.NodeLifetime);
            PemFiles.WritePrivate(PkiOf(node).Node, PemFiles.Text([certificate]) + key.KeyPem + "\n");
        }
    }

    private static PkiDirectory PkiOf(ClusterNode node) => new(Path.Combine(node.Host.Home, "pki"));
}
