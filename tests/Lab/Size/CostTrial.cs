using System.Diagnostics;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Comparison;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Load.Watching;

namespace Microkernel.EndToEnd.Size;

/// <summary>Measures what a piece of work adds to the processor time of a cluster at rest.</summary>
internal sealed class CostTrial(Cluster cluster, CancellationToken ct) : IDisposable
{
    public const string Drill = "mkctl drill || [ $? -ge 10 ]";

    /// <summary>Each resource is monitored once in this time.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(10);

    private readonly ServiceFiles _files = new();
    private readonly Dictionary<Host, int> _on = [];
    private (double All, double Agents) _restRate;

    public async Task FormAsync()
    {
        await cluster.FormAsync();
        await cluster.FenceByLabAsync();
        foreach (var host in cluster.Hosts)
        {
            _on[host] = await host.FirstProcessAsync(ct);
            await _files.FollowAsync(host, ct);
        }

        await SettleAsync();
    }

    /// <summary>Has the pending drill done, and measures what one node uses in a second of rest.</summary>
    public async Task SettleAsync()
    {
        await ShellAsync(Drill);
        var (all, agents, nodeSeconds) = await UseAsync(RestAsync);
        _restRate = (all / nodeSeconds, agents / nodeSeconds);
    }

    public Task RestAsync() => Task.Delay(Rest, ct);

    public Task ShellAsync(string script) => cluster.Admin.ShellAsync(script);

    public async Task StartAsync(int resources)
    {
        await cluster.DeclareAsync(resources, "ocf:lab:light");
        await WaitAsync(() => _files.CountRunning(1) == resources);
    }

    /// <summary>Declares disabled resources. A node is joining until it has probed all of them.</summary>
    public async Task ProbeAsync(int resources)
    {
        await cluster.ApplyAsync(
            Enumerable.Range(1, resources).Select(number => $"kind: Resource\nmetadata: {{ name: p{number} }}\n"
                + $"spec: {{ agent: 'ocf:lab:light', parameters: {{ state: /run/p{number} }}, targetRole: Stopped }}"));
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(SizeTrial.Patience);
        while ((await CoreSocket.StatusAsync(cluster.Hosts[0])).Nodes.Any(node => node.State != V1.NodeState.Online))
        {
            await Task.Delay(500, limit.Token);
        }
    }

    /// <summary>Prints a row for one of so many pieces.</summary>
    public async Task MeasureAsync(string name, int count, Func<Task> work)
    {
        await Console.Error.WriteLineAsync($"Measuring {name}");
        var (all, agents, nodeSeconds) = await UseAsync(work);
        double[] cells =
            [all - (_restRate.All * nodeSeconds), agents - (_restRate.Agents * nodeSeconds), nodeSeconds / _on.Count];
        var texts = cells.Select(seconds => FormattableString.Invariant($"{1000 * seconds / count:N1}"));
        Console.WriteLine($"| {name} | {string.Join(" | ", texts)} |");
    }

    public async Task MeasureLossAsync()
    {
        _on.Remove(cluster.Hosts[^1], out var first);
        var ran = Directory.GetFiles($"/proc/{first}/root/run", "load-*").Length;
        var stops = _files.Stops + ran;
        await MeasureAsync($"the failover of {ran} resources", 1, async () =>
        {
            await cluster.Hosts[^1].KillAsync(ct);
            await WaitAsync(() => _files.Stops >= stops);
        });
    }

    public void Dispose() => _files.Dispose();

    private async Task<(double All, double Agents, double NodeSeconds)> UseAsync(Func<Task> work)
    {
        var before = HostUsage.Of(_on.Values);
        var took = Stopwatch.StartNew();
        await work();
        var after = HostUsage.Of(_on.Values);
        return (
            after.ProcessorSeconds - before.ProcessorSeconds, after.AgentSeconds - before.AgentSeconds,
            took.Elapsed.TotalSeconds * _on.Count);
    }

    private async Task WaitAsync(Func<bool> holds)
    {
        for (var waited = Stopwatch.StartNew(); !holds(); await Task.Delay(50, ct))
        {
            if (waited.Elapsed > SizeTrial.Patience)
            {
                throw new TimeoutException($"Expected within {SizeTrial.Patience}: all resources run.");
            }
        }
    }
}
