using System.Diagnostics;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Comparison;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Load.Watching;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Size;

/// <summary>Measures a large cluster by what its hosts show, and prints each row as soon as it is known.</summary>
internal sealed class SizeTrial(Cluster cluster, int resources, string agent, SizeBaseline baseline)
    : IDisposable
{
    public static readonly TimeSpan Settling = TimeSpan.FromSeconds(12), Rest = TimeSpan.FromSeconds(20);
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(30);

    /// <summary>More hosts leave two cores no room, so their recoveries would time the machine.</summary>
    public const int TimedHostsMax = 24;

    private const double RestPercentMax = 60, LeaderRatioMax = 1.2, MemoryRatioMax = 1.25;

    private static readonly TimeSpan RecoveryMax = TimeSpan.FromSeconds(2);

    private readonly ServiceFiles _files = new();

    /// <summary>The first process of each host that is on.</summary>
    private readonly Dictionary<Host, int> _on = [];

    /// <summary>Gets the goals that were missed.</summary>
    public List<string> Missed { get; } = [];

    public async Task RunAsync(CancellationToken ct)
    {
        Console.WriteLine($"| {cluster.Hosts.Count} nodes, {resources} resources of `{agent}` | |\n| --- | --- |");
        await FormAsync(ct);
        await StartAsync(ct);
        await RestAsync(ct);
        if (cluster.Hosts.Count <= TimedHostsMax)
        {
            await LoseHostsAsync(ct);
        }

        await Console.Error.WriteLineAsync(
            await cluster[_on.Keys.Last().Name].ShellAsync("mkctl status || [ $? -ge 10 ]"), CancellationToken.None);
        Missed.AddRange(_files.Doubles.Select(twice => $"{twice} at once"));
    }

    public void Dispose() => _files.Dispose();

    private async Task FormAsync(CancellationToken ct)
    {
        var took = Stopwatch.StartNew();
        await cluster.FormAsync();
        foreach (var host in cluster.Hosts)
        {
            _on[host] = await host.FirstProcessAsync(ct);
            await _files.FollowAsync(host, ct);
        }

        await SettleAsync(ct);
        Row("booted and joined, one after the other", $"{took.Elapsed.TotalSeconds:0} s");
        await cluster.FenceByLabAsync();
    }

    private async Task StartAsync(CancellationToken ct)
    {
        var took = Stopwatch.StartNew();
        var before = HostUsage.Of(_on.Values);
        await cluster.DeclareAsync(resources, agent);
        await WaitAsync(() => _files.CountRunning(1) == resources, "all resources run", Patience, ct);
        var ratio = took.Elapsed / baseline.AgentsAlone;
        Row("each resource probed on each node, and started", $"{took.Elapsed.TotalSeconds:0} s");
        Row("the same calls of the agent by a shell", $"{baseline.AgentsAlone.TotalSeconds:0} s; ratio {ratio:0.0}");
        var used = HostUsage.Of(_on.Values).ProcessorSeconds - before.ProcessorSeconds;
        Row("CPU time of all nodes meanwhile", $"{used:0} s");
    }

    private async Task RestAsync(CancellationToken ct)
    {
        // The drill that follows the start belongs to that.
        await cluster.Admin.ShellAsync(CostTrial.Drill);
        await Task.Delay(Settling, ct);
        // Reading many hosts takes seconds, so the time runs from the start of one reading to that of the next.
        var passed = Stopwatch.StartNew();
        var before = HostUsage.Of(_on.Values);
        await Task.Delay(Rest, ct);
        var seconds = passed.Elapsed.TotalSeconds;
        var after = HostUsage.Of(_on.Values);
        var percent = 100 * (after.ProcessorSeconds - before.ProcessorSeconds) / seconds;
        Row("processor of all nodes at rest, with monitors every 10 s", $"{percent:0} % of a core");
        Row("memory of a node: resident; anonymous",
            $"{after.ResidentBytes / 1e6 / _on.Count:0}; {after.AnonymousBytes / 1e6 / _on.Count:0} MB");
        var memory = (double)after.ProportionalBytes / _on.Count;
        var ratio = memory / baseline.MemoryBytes;
        Row("PSS of a node", $"{memory / 1e6:0} MB");
        Row("PSS of one of three nodes", $"{baseline.MemoryBytes / 1e6:0} MB; ratio {ratio:0.00}");
        Demand(ratio <= MemoryRatioMax, $"a node's memory within {MemoryRatioMax} times that of one of three");
        Demand(percent < RestPercentMax, $"under {RestPercentMax} % of a core at rest");
    }

    private async Task LoseHostsAsync(CancellationToken ct)
    {
        await LoseAsync("a host without a vote", node => !node.Voter, ct);
        // Each loss depends on its moment between two heartbeats, so there are several while hosts can be spared.
        var (leaders, followers) = (TimeSpan.Zero, TimeSpan.Zero);
        for (var round = 0; round < cluster.Hosts.Count / 8; round++)
        {
            leaders += await LoseAsync("the leader", node => node.Leader, ct);
            followers += await LoseAsync("another voter", node => node is { Voter: true, Leader: false }, ct);
        }

        Row("the leader's loss, to another voter's", $"{leaders / followers:0.00}");
        Demand(leaders / followers <= LeaderRatioMax, $"the leader's loss within {LeaderRatioMax} times a voter's");
    }

    private async Task<TimeSpan> LoseAsync(string who, Func<NodeStatus, bool> isChosen, CancellationToken ct)
    {
        var before = await SettleAsync(ct);
        var victim = cluster.Lab[before.Nodes.Last(node => node.State == NodeState.Online && isChosen(node)).Name];
        var (ran, stops) = (Directory.GetFiles($"/proc/{_on[victim]}/root/run", "load-*").Length, _files.Stops);
        using var first = Process.GetProcessById(_on[victim]);
        _on.Remove(victim);
        var took = Stopwatch.StartNew();
        // A host that loses its power closes no connections.
        (await cluster.Lab.ExecuteAsync(["ip", "link", "set", victim.Spec.PortOn(LabTopology.FirstRing), "down"]))
            .EnsureSuccess();
        first.Kill();
        // One that ran on a host that is off counts as stopped when it is seen elsewhere.
        await WaitAsync(() => _files.Stops >= stops + ran, $"the resources of {victim.Name} run", Rest * 3, ct);
        var recovery = took.Elapsed;
        Row($"{who} loses its power, until its {ran} resources run elsewhere", $"{recovery.TotalSeconds:0.00} s");
        Demand(recovery < RecoveryMax, $"{who} recovered within {RecoveryMax.TotalSeconds} s");
        await Task.Delay(Settling / 2, ct);
        var after = await SettleAsync(ct);
        Demand(_files.Stops == stops + ran, $"nothing else stops with {who}");
        Demand(
            after.Nodes.Zip(before.Nodes)
                .All(node => node.First.Name == victim.Name || node.First.Since.Equals(node.Second.Since)),
            $"no other node is lost or joins again with {who}");
        Demand(
            after.Nodes.Count(node => node is { Voter: true, State: NodeState.Online }) == Math.Min(7, _on.Count),
            $"all voters are online after {who}");
        return recovery;
    }

    /// <summary>Waits until all hosts that are on are online.</summary>
    private async Task<GetStatusResponse> SettleAsync(CancellationToken ct)
    {
        for (var waited = Stopwatch.StartNew(); waited.Elapsed < Rest * 3; await Task.Delay(500, ct))
        {
            var status = await CoreSocket.StatusAsync(_on.Keys.First());
            if (status.Quorate && status.Nodes.Count(node => node.State == NodeState.Online) == _on.Count)
            {
                return status;
            }
        }

        throw new TimeoutException($"Expected: {_on.Count} nodes online. The logs are in {cluster.Lab.Directory}.");
    }

    private async Task WaitAsync(Func<bool> holds, string expected, TimeSpan limit, CancellationToken ct)
    {
        for (var waited = Stopwatch.StartNew(); !holds(); await Task.Delay(limit == Patience ? 250 : 10, ct))
        {
            if (waited.Elapsed > limit)
            {
                throw new TimeoutException(
                    $"Expected within {limit}: {expected}. The logs are in {cluster.Lab.Directory}.");
            }
        }
    }

    private void Demand(bool holds, string goal)
    {
        if (!holds)
        {
            Missed.Add(goal);
        }
    }

    private static void Row(string name, FormattableString value) =>
        Console.WriteLine($"| {name} | {FormattableString.Invariant(value)} |");
}
