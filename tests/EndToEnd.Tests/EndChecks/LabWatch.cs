using Microkernel.EndToEnd.Chaos.Judging;
using Microkernel.EndToEnd.Chaos.Site;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Tests;

internal interface IHarmSource
{
    /// <summary>Returns the harms that have happened since the last call.</summary>
    List<(Harm Harm, string Line)> ReadNew();
}

/// <summary>Finds second copies by looking at the nodes of a lab while it runs. It never asks the cluster.</summary>
internal sealed class LabWatch : IHarmSource, IDisposable
{
    private readonly HostWatch _watch;

    public LabWatch(Lab lab)
    {
        var nodes = lab.Topology.Hosts.Where(host => host.HasSystemd || host.Networks.Contains(LabTopology.FirstRing))
            .ToList();
        var addresses = lab.Topology.Networks
            .SelectMany(network => Enumerable.Range(1, 254).Select(number => $"{network.Prefix}.{number}"));
        // A look at an emulated machine starts programs on it.
        var pause = TimeSpan.FromSeconds(nodes.Exists(host => host.Machine is not null) ? 5 : 0.2);
        _watch = new(
            nodes.Select(host => lab[host.Name]), SharedDisks.SignsOfUse with { Addresses = addresses.ToHashSet() },
            pause);
    }

    public List<(Harm Harm, string Line)> ReadNew() => [.. _watch.TakeDoubles().Select(one => (Harm.SecondCopy, one))];

    public void Dispose() => _watch.DisposeAsync().AsTask().GetAwaiter().GetResult();
}
