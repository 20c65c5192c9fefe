using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Verdicts;
using Microkernel.V1;
using Simulation.Cluster.Hosts;

namespace Simulation.Cluster.Checks;

/// <summary>
/// No node gives a state or a verdict, or says "all is well", for longer than a bound while the world disagrees.
/// </summary>
internal sealed class StatusIsTrue(ClusterWorld world)
{
    private const int LookEveryMs = 10_000;

    /// <summary>A core is waited for 30 s; fencing and a monitor that hangs come on top of that.</summary>
    private const int BoundMs = 60_000;

    private Dictionary<string, long> _falseSince = [];
    private long _nextMs;

    public void Check()
    {
        if (world.NowMs < _nextMs || !world.Operator.HasDeclared || world.Bench is not null)
        {
            return;
        }

        _nextMs = world.NowMs + LookEveryMs;
        _falseSince = world.Hosts.Where(host => host.Core is { Process.IsPaused: false } && host.Member.IsUp)
            .SelectMany(host => FalseClaims(Scenarios.Script.Status(host), host.Core!.Snapshot)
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

    private IEnumerable<string> FalseClaims(GetStatusResponse status, ClusterSnapshot snapshot)
    {
        var verdicts = status.Resources.Select(resource => resource.Verdict.Availability).ToList();
        var least = status.Resources.Any(one => one.Verdict is { Availability: Availability.Down, Planned: false })
            ? Severity.Critical
            : verdicts.Concat(status.Nodes.Select(node => node.Verdict.Availability))
                .All(one => one is Availability.Available or Availability.Stopped) ? Severity.Info : Severity.Warning;
        world.Check(status.Health.Severity >= least, "status is true", $"{status.Node}: {status.Health.Headline}");
        return FalseVerdicts(status, snapshot).Concat(world.Agents is null ? FalseStates(status) : []);
    }

    private IEnumerable<string> FalseVerdicts(GetStatusResponse status, ClusterSnapshot snapshot)
    {
        foreach (var node in status.Nodes.Where(node => node.Verdict.Availability == Availability.Available
            && !world.Hosts.Any(host => host.Name == node.Name && host.Core is { Raft.Status.HasQuorum: true })))
        {
            yield return $"that {node.Name} is available, while it does not work";
        }

        foreach (var resource in status.Resources)
        {
            var verdict = resource.Verdict.Availability;
            var isActive = world.Agents?.Services.Copies.Any(copy =>
                    InstanceNames.ResourceOf(snapshot.Renamed.NameOf(copy.Instance)) == resource.Name
                    || (world.Agents.Services.AreThings && snapshot.DeclarationOf(resource.Name)?.Resource.Parameters
                        .GetValueOrDefault("id") == copy.Id))
                ?? world.Hosts.Any(host =>
                    host.Active.Contains(resource.Promotable ? ClusterManifest.Promoted : resource.Name));
            if (verdict.Serves() && !isActive && IsOftenMonitored(resource, snapshot))
            {
                yield return $"that {resource.Name} serves, while no host has it";
            }

            // What has failed may be active and broken, and what a person has started may not have been probed.
            if (verdict == Availability.Down && isActive && world.Agents is null
                && resource is { Managed: true, Failures.Count: 0, Verdict.Transient: false })
            {
                yield return $"that {resource.Name} is down, while a host has it";
            }
        }
    }

    /// <summary>An administrator may declare monitors that are slower than the bound.</summary>
    private static bool IsOftenMonitored(ResourceStatus resource, ClusterSnapshot snapshot) =>
        resource.Instances.All(instance => RecurringMonitor
            .Of(snapshot.DeclarationOf(resource.Name)!.Resource, instance.Promoted, snapshot.Cluster)
            .Any(monitor => monitor.Interval.TotalMilliseconds <= BoundMs / 2));

    private IEnumerable<string> FalseStates(GetStatusResponse status)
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

        if (!status.Health.AllWell)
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
