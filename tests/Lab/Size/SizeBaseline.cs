using System.Diagnostics;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Comparison;

namespace Microkernel.EndToEnd.Size;

/// <summary>What a large cluster is compared with.</summary>
/// <param name="AgentsAlone">How long a shell takes for the calls of its start, one on each processor.</param>
/// <param name="MemoryBytes">The PSS of a node in a cluster of three, with as many resources for each node.</param>
internal sealed record SizeBaseline(TimeSpan AgentsAlone, double MemoryBytes)
{
    private const int Nodes = 3;

    public static async Task<SizeBaseline> MeasureAsync(int nodes, int resources, string agent, CancellationToken ct)
    {
        await using var lab = await Lab.StartAsync(new LabOptions { Topology = Benchmarked.Topology(Nodes) }, ct);
        var cluster = Benchmarked.Install(lab, ct);
        await cluster.FormAsync();
        await cluster.FenceByLabAsync();
        await cluster.DeclareAsync(resources * Nodes / nodes, agent);
        await Task.Delay(SizeTrial.Settling + SizeTrial.Rest, ct);
        var usage = HostUsage.Of(await Task.WhenAll(cluster.Hosts.Select(host => host.FirstProcessAsync(ct))));

        // Each resource is probed on each node and started once. xargs ends with 123, as the agent says "not running".
        var script = $"""
            export OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=alone OCF_RESKEY_state=/run/alone
            yes monitor | head -n {resources * (nodes + 1)} |
                xargs -n 1 -P $(nproc) $OCF_ROOT/resource.d/{string.Join('/', agent.Split(':')[1..])} 2>/dev/null
            [ $? = 123 ]
            """;
        var took = Stopwatch.StartNew();
        (await cluster.Hosts[0].ExecuteAsync(["sh", "-c", script], SizeTrial.Patience, ct)).EnsureSuccess();
        return new SizeBaseline(took.Elapsed, (double)usage.ProportionalBytes / Nodes);
    }
}
