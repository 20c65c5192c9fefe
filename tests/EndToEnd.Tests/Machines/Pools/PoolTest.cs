using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Stacks;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.MachineTests.Pools;

/// <summary>Base of stories that begin with two machines whose disks are empty.</summary>
public abstract class PoolTest : MachineTest, IAsyncDisposable
{
    protected static readonly DiskSpec Data = new("DATA", 512), Spare = new("SPARE", 512);

    private Cluster? _cluster;
    private int _holds;

    protected static string CreatePool => $"create pool fast n1={Data.Path} n2={Data.Path}";

    protected Cluster Cluster => _cluster!;

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return _cluster?.DisposeAsync() ?? ValueTask.CompletedTask;
    }

    protected Task FormAsync(params string[] drivers) => FormAsync(new MachineSpec(Data, Spare), drivers);

    protected async Task FormAsync(MachineSpec machine, params string[] drivers)
    {
        var topology = PairAndWitness();
        var hosts = topology.Hosts.Select(host => host.Machine is null ? host : host with { Machine = machine });
        _cluster = await TestCluster.StartAsync(
            topology with { Hosts = [.. hosts] }, new MachineStack([ClusterPrograms.DrbdDriver, .. drivers]));
        await Cluster.WaitForAsync(
            s => s.Nodes.Count(n => !n.Witness
                && n.Drivers.Count(d => d.Name != "jobs") > ClusterPrograms.Drivers.Count + drivers.Length) == 2,
            "all drivers attached");
    }

    /// <summary>Runs a command that must succeed; returns its output.</summary>
    protected Task<string> MkctlAsync(string line) => Cluster.Admin.DoAsync(line.Split(' '));

    /// <summary>Runs a command that must fail, with certain words.</summary>
    protected async Task RefusedAsync(string line, string words)
    {
        var result = await Cluster.Admin.MkctlAsync(line.Split(' '));
        Assert.True(
            result.ExitCode != 0 && result.Error.Contains(words, StringComparison.Ordinal), $"{line}: {result}");
    }

    protected Task<GetStatusResponse> InSyncAsync(string volume) => Cluster.WaitForAsync(
        s => s.Resources.Single(r => r.Name == volume).Instances.Count(i => i.PromotionScore == 10_000) == 2
            && s.Problems.All(p => p.About?.Name != volume) && s.Transition is null,
        $"two good copies of {volume}");

    /// <summary>Cuts a host's power, and switches it on again once it is fenced.</summary>
    protected async Task PowerCycleAsync(string node)
    {
        await Cluster.Lab[node].KillAsync(Cancellation);
        await Cluster.WaitForAsync(
            s => s.Nodes.Single(n => n.Name == node).State == NodeState.Offline, $"{node} fenced");
        await Cluster.Lab[node].TurnOnAsync(Cancellation);
    }

    /// <summary>Starts a command, and returns when its work stands still after a tool has run.</summary>
    protected async Task HoldAfterAsync(string node, string tool, string arguments, string command)
    {
        var mark = $"held-{++_holds}";
        await Cluster.RunAsync(node, $"""
            cat >/run/wrapper <<END
            #!/bin/sh
            $(PATH=/usr/sbin:/usr/bin command -v {tool}) "\$@" || exit
            case "\$*" in {arguments}) ! mkdir /run/host/{mark} 2>/dev/null || sleep 3600;; esac
            END
            install /run/wrapper /usr/local/sbin/{tool}
            sync
            """);
        await Cluster.RunAsync(
            CoreConfiguration.Witness,
            $"{ClusterPrograms.OnHost(ClusterPrograms.Client)} {command} >>/run/host/log/commands 2>&1 </dev/null &");
        await EventuallyAsync(
            () => Task.FromResult(Directory.Exists(Path.Combine(Cluster.Lab[node].Home, mark))), $"{tool} has run");
    }
}
