using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Clusters;

/// <summary>Forms a cluster as the manual teaches: <c>mkctl init</c> on one host, <c>join</c> on the others.</summary>
public static class Formation
{
    private const string Etc = "/etc/microkernel";

    // The default heartbeats of Raft would keep an emulated processor busy.
    private const string SlowRaft = "raft-heartbeat: 500ms\nraft-election: 5s\n";

    /// <summary>Boots the installed hosts, takes them in one after the other, and waits until all are online.</summary>
    public static async Task FormAsync(this Cluster cluster)
    {
        var nodes = cluster.Nodes.Values.ToList();
        foreach (var node in nodes.Where(node => !node.Host.Spec.HasSystemd))
        {
            node.Core.SetEnabled(false);
        }

        // Dozens of hosts that boot at once would run into timeouts.
        foreach (var hosts in cluster.Lab.Topology.Hosts.Chunk(5))
        {
            await Task.WhenAll(hosts.Select(host => cluster.Lab[host.Name].TurnOnAsync(cluster.Cancellation)));
        }

        await (cluster.Options.Store == ClusterStore.Etcd ? FoundOnEtcdAsync(cluster) : InitAndJoinAsync(cluster));

        // Each address has got a ring. Without systemd, tests rely on a network that carries no heartbeats.
        var spare = NetworksOf(cluster, nodes[0]).Index().Where(network => !IsRing(network.Item)).ToList();
        if (!cluster.HasSystemd && nodes.Count > 1 && spare.Count > 0)
        {
            await cluster.Admin.DoAsync(["delete", "ring", .. spare.Select(network => $"hb{network.Index}")]);
        }
    }

    /// <summary>Runs <c>mkctl init</c> or <c>join</c> for a host, and starts its core.</summary>
    public static async Task EnterAsync(this Cluster cluster, Host host, string command)
    {
        var node = cluster[host.Name];
        if (node.IsWitness && !command.Contains(" --witness", StringComparison.Ordinal))
        {
            command += " --witness";
        }

        if (!host.Spec.HasSystemd)
        {
            await EnterWithoutSystemdAsync(cluster, node, command);
        }
        else if (cluster.HasMachines)
        {
            await EnterAmongMachinesAsync(cluster, node, command);
        }
        else
        {
            await node.ShellAsync(command);
        }
    }

    private static async Task InitAndJoinAsync(Cluster cluster)
    {
        var (founder, options) = (cluster.Nodes.Values.First(), cluster.Options);
        await cluster.EnterAsync(founder.Host, $"mkctl init {options.Name}");
        await cluster.TakeCertificateAsync(founder.Host, $"{(cluster.HasSystemd ? Etc : options.ConfigDirectory)}/pki");
        await cluster.WaitForAsync(
            founder.Name, status => status.Nodes is [{ State: NodeState.Online }], "the first node online");
        var admin = cluster.HasSystemd ? cluster.Admin : founder;
        if (options.Settings.Length > 0)
        {
            await admin.ShellAsync($"mkctl set cluster {options.Settings}");
        }

        foreach (var node in cluster.Nodes.Values.Skip(1))
        {
            var join = await admin.ShellAsync($"mkctl node add {node.Name} {(node.IsWitness ? "--witness" : "")}");
            await cluster.EnterAsync(node.Host, join);
        }

        await cluster.WaitUntilFormedAsync(cluster.Observer.Name);
        // A new member votes once it has caught up. In a large cluster, not all do.
        await cluster.WaitForAsync(status => status.Voters >= Math.Min(cluster.Nodes.Count, 3), "the new votes");
    }

    /// <summary>With an external store, all members are named at the start.</summary>
    private static async Task FoundOnEtcdAsync(Cluster cluster)
    {
        const string Files = "/run/lab/members";
        var nodes = cluster.Nodes.Values.ToList();
        var members = nodes.Select(node =>
            $"--member {node.Name}={node.Host.Spec.Number}@{AddressesOf(cluster, node)}"
            + (node.IsWitness ? "!witness" : ""));
        await cluster.Admin.ShellAsync(
            $"mkctl init {cluster.Options.Name} {string.Join(' ', members)} --output-dir {Files} "
            + $"--pki-dir {cluster.Options.ConfigDirectory}/pki");
        await cluster.TakeCertificateAsync(cluster.Observer.Host, Files);
        var store = EtcdService.Address([.. nodes.Select(node => node.Host.Spec)], cluster.Lab.Topology);
        foreach (var node in nodes)
        {
            await node.ShellAsync($"cp -a {Files}/{node.Name}/* {cluster.Options.ConfigDirectory}");
            await StartCoreAsync(cluster, node, $"store: {store}\n");
        }

        await cluster.WaitUntilFormedAsync(cluster.Observer.Name);
        await cluster.Admin.DoAsync("apply", "-f", $"{Files}/rings.yaml");
    }

    private static async Task EnterWithoutSystemdAsync(Cluster cluster, ClusterNode node, string command)
    {
        var directory = cluster.Options.ConfigDirectory;
        // With keys in an unusual place, the context that init saves would lead mkctl away from the local socket.
        var noContext = directory == Etc ? "" : "XDG_CONFIG_HOME=/run/tmp/unused ";
        await node.ShellAsync($"{noContext}{command} --address {AddressesOf(cluster, node)} "
            + $"--config {directory}/microkerneld.yaml --pki-dir {directory}/pki");
        await StartCoreAsync(cluster, node, cluster.HasMachines ? SlowRaft : "");
    }

    private static async Task StartCoreAsync(Cluster cluster, ClusterNode node, string settings)
    {
        await node.ShellAsync($"""
            cat >>{cluster.Options.ConfigDirectory}/microkerneld.yaml <<'END'
            driver-manifests: /run/host/drivers.d
            metrics-listen: 0.0.0.0:{CoreConfiguration.MetricsPort}
            {settings}{cluster.Options.CoreSettings}
            END
            """);
        node.Core.SetEnabled(true);
        await node.Core.StartAsync(cluster.Cancellation);
    }

    private static async Task EnterAmongMachinesAsync(Cluster cluster, ClusterNode node, string command)
    {
        const string Start =
            $"echo '{SlowRaft}driver-idle: never' >>{Etc}/microkerneld.yaml; systemctl enable --now microkerneld";
        var host = node.Host;
        command += $" --no-start --address {cluster.Lab.Topology.Network(LabTopology.Service).AddressOf(host.Spec)}";
        if (host.Spec.Machine is null)
        {
            await node.ShellAsync($"{command}; {Start}");
            return;
        }

        // Beside systemd, an emulated mkctl runs into its own timeouts: the workstation makes the host's files.
        var name = command.Contains(" --node ", StringComparison.Ordinal) ? "" : $"--node {host.Name}";
        await cluster.Admin.ShellAsync(
            $"{command} {name}; tar --create --remove-files --directory etc --file node.tar $(ls etc)");
        File.Move(Path.Combine(cluster.Admin.Host.Home, "node.tar"), Path.Combine(host.Home, "node.tar"), true);
        await node.ShellAsync($"mkdir -p {Etc}; tar -C {Etc} -xf /run/host/node.tar; {Start}");
    }

    private static string AddressesOf(Cluster cluster, ClusterNode node) => string.Join(
        ',',
        from network in NetworksOf(cluster, node)
        select $"{cluster.Lab.Topology.Network(network).AddressOf(node.Host.Spec)}:{CoreConfiguration.ApiPort}");

    /// <summary>Returns the networks that the node shares with all others.</summary>
    private static IEnumerable<string> NetworksOf(Cluster cluster, ClusterNode node) => node.Host.Spec.Networks
        .Where(network => IsRing(network) || !cluster.Options.UsesRingsOnly)
        .Where(network => cluster.Nodes.Values.All(other => other.Host.Spec.Networks.Contains(network)));

    private static bool IsRing(string network) => network is LabTopology.FirstRing or LabTopology.SecondRing;
}
