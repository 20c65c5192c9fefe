using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Probing;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Demo;

/// <summary>The imported cluster: its files, and how it is brought up.</summary>
public static class Scenario
{
    /// <summary>Name of the cluster, and the service in <c>samples/clusters/web-service/cluster.conf</c>.</summary>
    public const string ClusterName = "VMCluster", Service = "VirtualHTTP";

    /// <summary>Node that is asked how things are: it runs nothing, so it is never the one that is killed.</summary>
    public const string Observer = CoreConfiguration.Witness;

    /// <summary>Longest time that forming a cluster and starting the service may take.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    /// <summary>Gets what the client asks for.</summary>
    public static Uri Url { get; } = new("http://10.1.4.150/");

    /// <summary>Boots the hosts and waits until their cores have formed a cluster.</summary>
    public static async Task<Cluster> FormAsync(
        Lab lab, Narrator narrator, CancellationToken cancellationToken,
        ClusterStore store = ClusterStore.Embedded, Action<ClusterNode>? equip = null)
    {
        var cluster = Cluster.Install(lab, new() { Name = ClusterName, Store = store }, cancellationToken);
        foreach (var node in cluster.Nodes.Values)
        {
            equip?.Invoke(node);
        }

        narrator.Say($"Booting {string.Join(", ", cluster.Nodes.Keys)}: on each the core and its drivers"
            + (store == ClusterStore.Etcd ? ", and an etcd that keeps their state." : "."));
        narrator.Say(store == ClusterStore.Etcd ? "mkctl init --member ..." : "mkctl init, and mkctl join on the rest");
        await cluster.FormAsync();
        var status = await cluster.StatusAsync(cluster.Observer.Name);
        narrator.Say($"The cluster is quorate; {status.Leader} leads.");
        return cluster;
    }

    /// <summary>Imports the configuration, and waits until the service runs.</summary>
    /// <returns>The node that runs it.</returns>
    public static async Task<string> ImportAsync(Cluster cluster, Narrator narrator, string fenceAgent = "fence_lab")
    {
        var node = cluster.Observer;
        narrator.Say("mkctl import samples/clusters/web-service/cluster.conf "
            + $"--fence-agent fence_manual={fenceAgent} --apply");
        var import = await node.MkctlAsync(
            "import", Sample("clusters/web-service/cluster.conf"),
            "--fence-agent", $"fence_manual={fenceAgent}", "--apply");
        narrator.Show(import.EnsureSuccess().Output);
        // The report, line by line of the file, is for anyone who imports a cluster of their own.
        narrator.Show(import.Error.TrimEnd().Split('\n')[^1]);
        narrator.Say("mkctl set cluster gracePeriod=     # our default instead of cman's");
        (await node.MkctlAsync("set", "cluster", "gracePeriod=")).EnsureSuccess();
        var status = await cluster.WaitForAsync(s => ActiveNode(s) is not null, $"{Service} started on one node");
        var active = ActiveNode(status)!;
        narrator.Say($"{Service} runs on {active}.");
        return active;
    }

    /// <summary>Returns the node that runs every resource of the service; null when none does.</summary>
    public static string? ActiveNode(GetStatusResponse status)
    {
        var members = status.Resources.Where(r => r.Group == Service).ToArray();
        string[] nodes = [.. members.SelectMany(r => r.Nodes).Distinct()];
        var allStarted = members.Length > 0 && members.All(r => r.State == RunState.Started);
        return allStarted && nodes.Length == 1 ? nodes[0] : null;
    }

    /// <summary>Starts the client in its own namespace, and waits for its first good answer.</summary>
    /// <param name="lab">The lab.</param>
    /// <param name="timeout">Time until a request is given up; default 100 ms.</param>
    public static async Task<HttpProbe> StartClientAsync(Lab lab, TimeSpan? timeout = null)
    {
        var probe = await HttpProbe.StartAsync(lab["client"], Url, timeout: timeout);
        await probe.WaitForAsync(a => a.IsGood, Patience);
        return probe;
    }

    /// <summary>Returns the path of a sample, as hosts see it.</summary>
    public static string Sample(string name) =>
        LabPaths.OnHost(Path.Combine(LabPaths.Repository, "samples", name));
}
