using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Tests.Clusters;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Certificates;
using Microkernel.Security.Identities;
using Microkernel.Security.Sealing;

namespace Microkernel.EndToEnd.Tests.Released;

/// <summary>
/// The hosts of the demonstration with what a released version had left on their disks: log, snapshots, keys, settings
/// (<c>tests/Released/README.md</c>).
/// </summary>
/// <param name="version">Its commit.</param>
/// <param name="ownPrograms">Whether the version's own programs start on the data, instead of today's.</param>
internal sealed class ReleasedStack(string version, bool ownPrograms) : WebStack
{
    private const string Upgraded = "upgraded";

    private string Data => Path.Combine(LabPaths.Repository, "tests", "Released", version);

    private string Programs => Path.Combine(LabPaths.Repository, "artifacts", "released", version);

    /// <summary>Makes each daemon that starts on a node from now on the one of today.</summary>
    public static void InstallCurrentPrograms(ClusterNode node) =>
        File.WriteAllText(Path.Combine(node.Host.Home, Upgraded), "");

    /// <summary>Resumes as a reader does.</summary>
    public static async Task<IReadOnlyList<V1.Event>> EventsAfterAsync(Cluster cluster, long sequence) =>
        EventsJson.Parse(await cluster[Scenario.Observer].DoAsync("events", "--after", $"{sequence}", "-o", "json"));

    public override ClusterOptions Options => new() { Launcher = ownPrograms ? ["/run/lab/released"] : [] };

    /// <summary>Returns the path of a file that is kept of the version.</summary>
    public string PathOf(string file) => Path.Combine(Data, file);

    /// <summary>Returns the path of one of the version's own programs, as hosts see it.</summary>
    public string ProgramOnHost(string program) => LabPaths.OnHost(Path.Combine(Programs, program));

    public override async Task FormAsync()
    {
        Assert.SkipWhen(
            ownPrograms && !File.Exists(Path.Combine(Programs, ClusterPrograms.Client)),
            $"Version {version} is not built: run 'make released'.");
        WriteSettings();
        string[] unpack =
        [
            "tar", "--extract", "--zstd", "--same-permissions", "--no-same-owner", "--directory", Lab.Directory,
            "--file", PathOf("hosts.tar.zst"),
        ];
        (await Command.RunAsync(unpack, cancellationToken: Cancellation)).EnsureSuccess();
        WriteLauncher();
        RenewCertificates(Cluster);
        // The data ends with a power cut, and a fencing that was under way then is taken up again.
        Cluster.Nodes.Keys.ToList().ForEach(Lab.Faults.NotePowerCut);
        await Lab.TurnOnAsync(Cancellation);
    }

    public override Task StartAsync() => Cluster.WaitUntilFormedAsync(Scenario.Observer);

    /// <summary>Writes the settings under which the data was recorded.</summary>
    private void WriteSettings()
    {
        var members = Cluster.Nodes.Values.Select(node =>
        {
            var addresses = CoreConfiguration.HostsOf(node.Host.Spec, Lab.Topology).Select(host => $"{host}:7400");
            var witness = node.IsWitness ? "!witness" : "";
            return $"  - {node.Name}={node.Host.Spec.Number}@{string.Join(',', addresses)}{witness}\n";
        });
        foreach (var node in Cluster.Nodes.Values)
        {
            File.WriteAllText(Path.Combine(node.Host.Home, "microkerneld.yaml"), $"""
                node: {node.Name}
                cluster: {Scenario.ClusterName}
                pki-dir: {CoreConfiguration.PkiDirectory}
                driver-manifests: /run/host/drivers.d
                initial-cluster:
                {string.Concat(members)}
                """);
        }
    }

    /// <summary>Writes a program that runs the released program of the same name in place of one of today.</summary>
    private void WriteLauncher()
    {
        var path = Path.Combine(Lab.Directory, "shared", "released");
        File.WriteAllText(path, $"""
            #!/bin/sh
            [ ! -e /run/host/{Upgraded} ] || exec "$@"
            program={LabPaths.OnHost(Programs)}/$(basename "$1")
            shift
            exec "$program" "$@"

            """);
        File.SetUnixFileMode(path, File.GetUnixFileMode(path) | UnixFileMode.UserExecute);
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
