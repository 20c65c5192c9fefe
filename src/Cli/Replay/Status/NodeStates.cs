using System.Xml.Linq;
using Microkernel.Model;
using Microkernel.Scheduling.Observation;
using Operation = Microkernel.V1.Operation;

namespace Microkernel.Replay.Status;

/// <summary>Reads <c>node_state</c> (Pacemaker Explained 2.1, section 14.1) as a running cluster sees its
/// nodes.</summary>
internal static class NodeStates
{
    /// <summary>Returns every node with what was seen on it.</summary>
    /// <exception cref="FormatException">A fault names what is not there.</exception>
    public static List<NodeObservation> Read(
        XElement cib, SavedObjects objects, CibSimulationOptions options, DateTimeOffset now)
    {
        var faults = options.FailedOperations.Select(OperationFault.Parse).ToList();
        var named = options.FailedNodes.Concat(faults.Select(f => f.Node));
        if (named.Except(objects.Implied.Nodes.Select(n => n.Name())).FirstOrDefault() is { } missing)
        {
            throw new FormatException($"There is no node {missing}.");
        }

        var states = cib.Elements("status").Elements("node_state").ToList();
        var nodes = new List<NodeObservation>();
        var broken = new HashSet<(string Node, string Resource)>();
        foreach (var declared in objects.Implied.Nodes)
        {
            var name = declared.Name();
            var state = states.Find(s => s.Text("id") == declared.Metadata.Annotations["id"])
                ?? states.Find(s => s.Text("uname") == name);
            var attributes = AttributesOf(declared, state, cib, objects);
            var resources = new NodeResources(objects, state, attributes);
            var here = faults.FindAll(f => f.Node == name);
            if (here.Find(f => !resources.HasHistory(f.Resource)) is { } unseen)
            {
                throw new FormatException($"{unseen.Resource} was never seen on {name}.");
            }

            List<ResourceObservation> seen = [.. resources.Read(here, now)];
            broken.UnionWith(seen.Where(s => s.HasFailed() && s.LastFailure?.Operation == Operation.MigrateTo)
                .SelectMany(s => resources.MigrationTargets(s.Resource).Select(target => (target, s.Resource))));
            var (condition, reason) = options.FailedNodes.Contains(name) ? Lost("it is lost", objects)
                : ConditionOf(state, attributes, seen, objects);
            var isInMaintenance = declared.Node.Maintenance
                || CibXml.IsTrue(attributes.GetValueOrDefault("maintenance"));
            nodes.Add(new NodeObservation
            {
                Name = name,

                // Between equal nodes the order of the file decides.
                Id = (uint)nodes.Count + 1,
                Condition = condition,
                Reason = reason,
                Standby = declared.Node.Standby || CibXml.IsTrue(attributes.GetValueOrDefault("standby")),
                Maintenance = isInMaintenance,
                Leaving = IsLeaving(attributes)
                    || (condition == NodeCondition.Unclean && isInMaintenance && state?.Text("expected") == "down")
                    || (condition == NodeCondition.Offline && seen.Exists(s => s.LeftAt is not null)),
                Witness = declared.Metadata.Annotations.GetValueOrDefault("type") == "ping",
                Attributes = attributes,
                Capacity = declared.Node.Utilization,
                Unfenced = true,
                Resources = seen,
            });
        }

        // After a migration that broke off, its target is probed again.
        return nodes.ConvertAll(node => node with
        {
            Resources = [.. node.Resources.Select(
                s => broken.Contains((node.Name, s.Resource)) && !s.IsActive()
                    ? s with { State = ObservedState.Unknown } : s)],
        });
    }

    private static (NodeCondition, string Reason) ConditionOf(
        XElement? state, Dictionary<string, string> attributes, List<ResourceObservation> seen, SavedObjects objects)
    {
        if (attributes["#kind"] != "cluster")
        {
            return (NodeCondition.Online, "");
        }

        if (state?.Attribute("in_ccm") is null)
        {
            // A running cluster waits a moment for such a node; for a saved one that moment is over.
            return objects.Cluster is { HasStartupFencing: true, StartupFencing: false } ? (NodeCondition.Offline, "")
                : state is null && !objects.Fences ? (NodeCondition.Unknown, "it was never seen")
                : Lost("it was never seen", objects);
        }

        // Since Pacemaker 2.1.7 both hold the time since when it is so, or 0.
        var hasController = state.Text("crmd") == "online" || CibXml.Number(state.Text("crmd")) > 0;
        var isThere = hasController && (CibXml.IsTrue(state.Text("in_ccm")) || CibXml.Number(state.Text("in_ccm")) > 0);
        if (!isThere && hasController && IsLeaving(attributes))
        {
            // It has asked to be shut down, and that is still to do.
            return (NodeCondition.Online, "");
        }

        if (!isThere)
        {
            var isExpected = state.Text("expected") == "member" && !IsLeaving(attributes);
            return isExpected ? Lost("it has left unexpectedly", objects)
                : seen.Find(s => s.IsActive()) is { } left ? Lost($"it has left with {left.Resource} active", objects)
                : (NodeCondition.Offline, "");
        }

        return objects.Fences && CibXml.IsTrue(attributes.GetValueOrDefault("terminate"))
            ? (NodeCondition.Unclean, "its fencing was requested")
            : state.Text("join") switch
            {
                "member" => (NodeCondition.Online, ""),
                "banned" => Lost("it was refused as a member", objects),
                _ => (NodeCondition.Joining, ""),
            };
    }

    // With fencing off Pacemaker takes a lost node for powered off, and a saved state is of Pacemaker.
    private static (NodeCondition, string Reason) Lost(string reason, SavedObjects objects) =>
        (objects.Fences ? NodeCondition.Unclean : NodeCondition.Offline, reason);

    private static bool IsLeaving(Dictionary<string, string> attributes) =>
        attributes.GetValueOrDefault("shutdown") is not (null or "" or "0");

    private static Dictionary<string, string> AttributesOf(
        V1.Object declared, XElement? state, XElement cib, SavedObjects objects)
    {
        var attributes = new Dictionary<string, string>(declared.Node.Attributes, StringComparer.Ordinal);
        foreach (var pair in state?.Elements("transient_attributes").Descendants("nvpair") ?? [])
        {
            if (pair.Attribute("value") is { } value)
            {
                attributes[pair.Text("name")] = value.Value;
            }
        }

        // Those that Pacemaker gives every node for rules.
        var id = declared.Metadata.Annotations["id"];
        attributes["#id"] = id;
        attributes["#kind"] = objects.Implied.RemoteKinds.GetValueOrDefault(declared.Name(), "cluster");
        attributes["#is_dc"] = id == cib.Text("dc-uuid") ? "true" : "false";
        if (objects.Properties.TryGetValue("cluster-name", out var cluster))
        {
            attributes["#cluster-name"] = cluster;
        }

        if ((attributes.GetValueOrDefault("site-name") ?? cluster) is { } site)
        {
            attributes["#site-name"] = site;
        }

        return attributes;
    }
}
