using Microkernel.Driver.V1;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.StatusReporting;

/// <summary>The cluster's state in the terms in which agents ask for it. Pure.</summary>
internal static class AgentFacts
{
    /// <summary>Without a quorum the store is out of date, so only heartbeats show who is there.</summary>
    public static IEnumerable<HostFacts> Hosts(ClusterSnapshot snapshot, bool quorate, Func<string, bool> isHeard)
    {
        var reported = NodeAttributes.Reported(snapshot);
        return
            from node in snapshot.OfKind(Kind.Node)
            where node.Node.EffectiveRole() != V1.NodeRole.Witness
            let name = node.Name()
            let state = snapshot.Members.GetValueOrDefault(name)?.State
            let online = quorate ? state == MemberState.Online : isHeard(name)
            select new HostFacts
            {
                Name = name,
                Id = node.Node.Id,
                Online = online,
                Unclean = !online && !(quorate && state == MemberState.Offline),
                Standby = node.Node.Standby,
                Maintenance = node.Node.Maintenance,
                Attributes = { NodeAttributes.Merge(node, reported[name].Select(one => (one.Name, one.Record.Value))) },
            };
    }

    public static IEnumerable<ResourceFacts> Resources(ClusterSnapshot snapshot, string self)
    {
        var active = snapshot.Resources.Notable
            .Where(pair => CloneInstanceLists.RoleOf(snapshot, pair.Key) is CloneRole.Promoted or CloneRole.Unpromoted)
            .ToLookup(pair => pair.Key.Resource);
        var stopsAll = snapshot.Find(Kind.Cluster, Defaults.ClusterName) is { Cluster.StopAllResources: true };
        var notProbed = snapshot.NotProbedOn(self);
        return
            from declared in snapshot.Planned
            where declared.SpecCase == Kind.Resource
            from name in snapshot.InstancesOf(declared.Name())
            select new ResourceFacts
            {
                Name = snapshot.Renamed.InstanceNameOf(name),
                Agent = declared.Resource.Agent,
                ProbedHere = !notProbed.Contains(declared.Name()),
                Parameters = { declared.Resource.Parameters },
                Meta =
                {
                    CloneMeta.Of(snapshot, name, snapshot.CloneOf(declared.Name()), ResourceAction.Monitor, self)
                        .ToDictionary(),
                    { "is-managed", snapshot.IsManaged(declared) ? "true" : "false" },
                    { "target-role", snapshot.IsDisabled(declared) ? "Stopped" : "Started" },
                    { "stop-all-resources", stopsAll ? "true" : "false" },
                },
                States = { active[name].ToDictionary(one => one.Key.Node, one => AgentClusterView.StateOf(one.Value)) },
            };
    }
}
