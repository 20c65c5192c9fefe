using Microkernel.V1;
using Simulation.Cluster.Hosts;

namespace Simulation.Cluster.Checks;

/// <summary>No node says "started" or "all is well" for longer than a bound while the world disagrees.</summary>
internal sealed class StatusIsTrue(ClusterWorld world)
{
    private const int LookEveryMs = 10_000;

    /// <summary>A core is waited for 30 s; fencing and a monitor that hangs come on top of that.</summary>
    private const int BoundMs = 60_000;

    private Dictionary<string, long> _falseSince = [];
    private long _nextMs;

    public void Check()
    {
        if (world.NowMs < _nextMs || !world.Operator.HasDeclared || world.Bench is not null || world.Agents is not null)
        {
            return;
        }

        _nextMs = world.NowMs + LookEveryMs;
        _falseSince = world.Hosts.Where(host => host.Core is not null && host.Member.IsUp)
            .SelectMany(host => FalseClaims(Scenarios.Script.Status(host))
                .Select(claim => $"{host.Name} says {claim}"))
            .ToDictionary(claim => claim, claim => _falseSince.GetValueOrDefault(claim, world.NowMs));
        foreach (var (claim, since) in _falseSince)
        {
            world.Check(
                world.NowMs - since <= BoundMs, "status is true", $"for {(world.NowMs - since) / 1000} s {claim}");
        }
    }

    private static bool IsWanted(GetStatusResponse status, string resource) =>
        (resource == ClusterManifest.Promoted
            || status.Resources.Any(one => one.Name == resource && one is { Disabled: false, Managed: true }))
        && ClusterManifest.Below(resource).All(below => IsWanted(status, below));

    private IEnumerable<string> FalseClaims(GetStatusResponse status)
    {
        foreach (var resource in status.Resources.Where(resource => resource.Managed))
        {
            foreach (var instance in resource.Instances.Where(
                one => one is { State: RunState.Started, NotWatchedSince: null }))
            {
                if (!HostOf(instance.Node).Active.Contains(resource.Name))
                {
                    yield return $"that {resource.Name} is started on {instance.Node}, where it is not active";
                }
            }
        }

        if (status.Problems.Any(problem => problem.Code != "MK-NEAR-MISS")
            || status.Resources.Any(resource => resource.State is not (RunState.Started or RunState.Stopped)))
        {
            yield break;
        }

        foreach (var node in status.Nodes.Where(node => HostOf(node.Name).Core is not { Raft.Status.HasQuorum: true }))
        {
            yield return $"that all is well, while {node.Name} does not work";
        }

        if (status.Nodes.Any(node => node is { Witness: false, Standby: false })
            && status.Nodes.All(node => !node.Maintenance))
        {
            foreach (var resource in ClusterManifest.Once.Where(one => IsWanted(status, one)
                && !world.Hosts.Any(host => host.Active.Contains(one))))
            {
                yield return $"that all is well, while {resource} runs nowhere";
            }
        }
    }

    private SimulatedHost HostOf(string node) => world.Hosts.First(host => host.Name == node);
}
