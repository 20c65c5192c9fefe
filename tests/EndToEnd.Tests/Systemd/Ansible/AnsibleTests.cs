using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Systemd.Ansible;

/// <summary>
/// The playbook of docs/operator-guide/ansible.md, run by Debian's Ansible against hosts with systemd.
/// </summary>
public sealed class AnsibleTests : LabTest
{
    private const string Unsigned = "microkernel_repository=file:/srv/packages\nmicrokernel_repository_trusted=true";

    private const string Spare =
        """{ kind: Resource, metadata: { name: spare, labels: { source: ansible } }, spec: { agent: "ocf:heartbeat:Dummy" } }""";

    private static readonly UnitStack Stack = new() { Packages = ["openssh-server", "python3-apt"] };

    private static readonly string Site = Stack.Manifests.Replace(
        "metadata: { ", "metadata: { labels: { source: ansible }, ", StringComparison.Ordinal);

    [Fact]
    public async Task Playbook_OnNewHosts_MakesAClusterAndThenChangesOnlyWhatDiffers()
    {
        await using var cluster = await TestCluster.BootAsync(Stack, hosts: 3);
        var ansible = new Controller(cluster);
        await ansible.PrepareAsync(Unsigned);
        await ansible.WriteAsync("site/site.yaml", Site);
        await ansible.WriteAsync("site/old.yaml", Spare.Replace("spare", "old", StringComparison.Ordinal));
        await ansible.WriteAsync("host_vars/n1.yml", "microkernel_witness: true");

        Assert.Contains("the manifests were not checked", Succeeded(
            await ansible.PlayAsync("--check --diff")), StringComparison.Ordinal);
        Assert.Empty(await cluster.Hosts[1].ShellAsync(
            "find /etc /usr/bin -name 'microkernel.list' -o -name mkctl", Cancellation));

        Succeeded(await ansible.PlayAsync());
        var (serving, process) = await ServingAsync(cluster, "10.1.4.150");
        await cluster.TakeCertificateAsync(cluster.Hosts[1]);
        await cluster.WaitUntilWholeAsync();
        await cluster.WaitForAsync(serving.Name, status =>
            status.Nodes is [{ Witness: true }, { Witness: false }, { Witness: false }], "n1 as witness");
        var declared = await cluster.Admin.ShellAsync("mkctl get all -o yaml");

        Assert.DoesNotMatch("changed=[1-9]", Succeeded(await ansible.PlayAsync()));

        await ansible.WriteAsync("site/site.yaml", Site.Replace("10.1.4.150", "10.1.4.151", StringComparison.Ordinal));
        await ansible.WriteAsync("site/old.yaml", Spare);
        var check = Succeeded(await ansible.PlayAsync("--check --diff"));
        string[] said =
        [
            "spec.parameters.ip: 10.1.4.150 -> 10.1.4.151", "Resource/old is deleted",
            $"address restarts on {serving.Name}",
            $"counter restarts on {serving.Name}", "old stops on n", "spare starts on n",
        ];
        Assert.All(said, line => Assert.Matches($"(?m)^ *{line}", check));
        Assert.Equal(declared, await cluster.Admin.ShellAsync("mkctl get all -o yaml"));
        Assert.Equal((serving, process), await ServingAsync(cluster, "10.1.4.150"));

        Succeeded(await ansible.PlayAsync("--diff"));
        Assert.NotEqual(process, (await ServingAsync(cluster, "10.1.4.151")).Process);
        Assert.DoesNotContain(
            "Resource/old", await cluster.Admin.ShellAsync("mkctl get resources -o name"), StringComparison.Ordinal);
        await AssertSecretsAreKeptAsync(cluster, ansible);
        await AssertRiskNeedsForceAsync(cluster);
    }

    [Fact]
    public async Task Playbook_ForOneHostMore_JoinsTheClusterAndNeverFoundsASecond()
    {
        await using var cluster = await TestCluster.BootAsync(Stack, hosts: 2);
        var ansible = new Controller(cluster);
        var (newcomer, founder) = (cluster.Hosts[0], cluster.Hosts[1]);
        await SignRepositoryAsync(cluster);
        await ansible.PrepareAsync(
            "microkernel_repository=file:/srv/shared/deb\nmicrokernel_repository_key=microkernel.asc");
        await ansible.WriteAsync("site/spare.yaml", Spare);
        await ansible.WriteAsync(
            "host_vars/n1.yml",
            "{ microkernel_node_name: second, microkernel_addresses: [10.20.1.1, 10.20.2.1, 10.1.4.1] }");
        Succeeded(await ansible.PlayAsync("--limit n2"));

        await founder.ShellAsync("systemctl kill ssh; systemctl stop ssh", Cancellation);
        Assert.Contains("it may exist on n2, which did not answer", Failed(
            await ansible.PlayAsync("--limit n1")), StringComparison.Ordinal);
        await founder.ShellAsync("systemctl start ssh", Cancellation);
        Assert.Contains(
            "n2 is a node of office, not of ofice",
            Failed(await ansible.PlayAsync("--limit n1 -e microkernel_cluster=ofice")),
            StringComparison.Ordinal);
        await newcomer.ShellAsync("test ! -e /etc/microkernel/microkerneld.yaml", Cancellation);

        Succeeded(await ansible.PlayAsync());
        await cluster.TakeCertificateAsync(founder);
        await cluster.WaitForAsync(
            founder.Name, status => status.Nodes is [{ Name: "n2" }, { Name: "second", State: NodeState.Online }],
            "both in one cluster");

        await ansible.WriteAsync(
            "site/wrong.yaml",
            $"kind: Secret\nmetadata: {{ name: db }}\nspec: {{ values: {Controller.PasswordMark} }}");
        Assert.Contains("site/wrong.yaml:3:", Failed(await ansible.PlayAsync("--limit n1")), StringComparison.Ordinal);

        await ansible.WriteAsync(
            "site/wrong.yaml", "{ kind: Resource, metadata: { name: broken }, spec: { agent: 'systemd:broken' } }");
        await cluster.Admin.ShellAsync("ansible-vault encrypt site/wrong.yaml");
        foreach (var host in cluster.Hosts)
        {
            await host.ShellAsync(
                @"printf '[Service]\nType=oneshot\nExecStart=false\n' >/etc/systemd/system/broken.service",
                Cancellation);
        }

        Assert.Contains(
            "start of broken failed", Failed(await ansible.PlayAsync("--limit n1")), StringComparison.Ordinal);
        await AssertSecretsAreKeptAsync(cluster, ansible);
    }

    [Fact]
    public async Task Collection_ByAnsibleLintAndAnsibleDoc_HasNoFault()
    {
        using var home = new TestFolder();
        var script = $"""
            export HOME={home.Path} LC_ALL=C.UTF-8 PATH=/usr/bin:/bin
            ansible-galaxy collection install --offline {Repository.Root}/{await Controller.Collection}
            for module in apply node node_info; do ansible-doc microkernel.cluster.$module; done
            cd $HOME/.ansible/collections/ansible_collections/microkernel/cluster
            ansible-lint --strict --nocolor --config-file {Repository.Root}/packaging/ansible/.ansible-lint roles/* meta
            """;

        (await Subprocess.RunAsync("sh", "-ec", script)).Succeeded();
    }

    private static async Task AssertRiskNeedsForceAsync(TestCluster<ServiceStack> cluster)
    {
        const string Prune =
            "ansible n2 --diff -m microkernel.cluster.apply -a 'src=site/site.yaml prune=source=ansible";
        await cluster.Admin.ShellAsync("mkctl set spare spec.managed=false");

        var refused = await cluster.Admin.ShellAsync($"{Prune}' 2>&1 || :");
        var forced = await cluster.Admin.ShellAsync($"{Prune} force=true' 2>&1");

        Assert.Contains("deleting it would stop it", refused, StringComparison.Ordinal);
        Assert.Contains("\"Resource/spare\": \"deleted\"", forced, StringComparison.Ordinal);
    }

    private static string Succeeded(CommandResult play)
    {
        Assert.True(play.ExitCode == 0, play.Output);
        return play.Output;
    }

    private static string Failed(CommandResult play)
    {
        Assert.True(play.ExitCode != 0, play.Output);
        return play.Output;
    }

    /// <summary>Returns the host that answers a client at an address, and the process of its service.</summary>
    private static async Task<(SystemdHost Host, string Process)> ServingAsync(
        TestCluster<ServiceStack> cluster, string address)
    {
        var answer = await cluster.Admin.ShellAsync(
            $"/usr/bin/python3 -c 'import urllib.request as web; print(web.urlopen(\"http://{address}/\").read().decode())'");
        var host = cluster.Hosts.Single(host => host.Name == answer.Split(' ')[0]);
        return (host, await host.ShellAsync("systemctl show --property MainPID --value counter", Cancellation));
    }

    /// <summary>Lays out the lab's packages as <c>make repository</c> does, on the disk that the hosts share.</summary>
    private static async Task SignRepositoryAsync(TestCluster<ServiceStack> cluster)
    {
        await cluster.Admin.ShellAsync($"""
            cp -R {LabPaths.OnHost(SystemdImage.Packages)} deb
            gpg --batch --passphrase '' --quick-generate-key 'Lab <lab@microkernel.invalid>' ed25519
            gpg --armor --export >microkernel.asc
            apt-ftparchive release deb | gpg --clearsign >InRelease
            mv InRelease deb
            chmod -R go+rX deb
            """);
        var home = cluster.Admin.Host.Home;
        Directory.Move(Path.Combine(home, "deb"), Path.Combine(home, "..", "..", "shared-disk", "deb"));
    }

    private static async Task AssertSecretsAreKeptAsync(TestCluster<ServiceStack> cluster, Controller ansible)
    {
        const string Secrets = $@"{Controller.PasswordMark}|mk1\.";
        var traces = string.Concat(await Task.WhenAll(cluster.Hosts.Select(host => host.ShellAsync(
            $"journalctl --all --output verbose; cat {Controller.Calls}; find /root/.ansible /dev/shm /tmp -type f -exec cat {{}} +",
            Cancellation))));

        // The records that could hold a secret were made.
        Assert.All(["Invoked with .*_manifests=", "Invoked with .*token=", "(?m)^join - "], trace => Assert.Matches(
            trace, traces));
        Assert.DoesNotMatch(Secrets, traces);
        Assert.DoesNotMatch(Secrets, ansible.Printed);
        // Manifests travel in Base64, and that of each object begins so.
        Assert.DoesNotContain(
            Convert.ToBase64String("{\"kind\": "u8), ansible.Printed + traces, StringComparison.Ordinal);
        await ansible.WriteAsync(
            "secret.yaml",
            $"{{ kind: Secret, metadata: {{ name: bmc, labels: {{ source: ansible }} }}, spec: {{ values: {{ password: '{Controller.Password}' }} }} }}");
        await cluster.Admin.ShellAsync("mkctl diff --exit-code -f secret.yaml");
    }
}
