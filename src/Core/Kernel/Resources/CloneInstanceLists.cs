using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Lists of a clone's instances and what is planned for them, by the names of the OCF specification: notifications
/// carry them, and so does each start, stop, promote and demote. Agents decide by them who is primary. Pure.
/// </summary>
internal static class CloneInstanceLists
{
    /// <summary>An empty list is one blank, as Pacemaker writes it: agents compare with that.</summary>
    private const string Empty = " ";

    private static readonly string[] Operations = ["start", "stop", "promote", "demote"];

    /// <summary>Returns the lists: the instances as they are before the actions, and the actions.</summary>
    /// <param name="snapshot">The store.</param>
    /// <param name="roles">The instances before the actions.</param>
    /// <param name="planned">Instances that each operation is planned for, by the operation's name.</param>
    public static Dictionary<string, string> Of(
        ClusterSnapshot snapshot, Dictionary<ResourceOnNode, CloneRole> roles, ILookup<string, ResourceOnNode> planned)
    {
        var lists = new Dictionary<string, string>();
        foreach (var operation in Operations)
        {
            Add(snapshot, lists, operation, planned[operation]);
        }

        var instances = roles.ToLookup(pair => pair.Value, pair => pair.Key);
        Add(snapshot, lists, "active", instances[CloneRole.Promoted].Concat(instances[CloneRole.Unpromoted]));
        Add(snapshot, lists, "inactive", instances[CloneRole.Inactive]);
        Add(snapshot, lists, "promoted", instances[CloneRole.Promoted]);
        Add(snapshot, lists, "unpromoted", instances[CloneRole.Unpromoted]);
        var nodes = snapshot.OfKind(Object.SpecOneofCase.Node).Select(node => node.Name()).ToList();
        lists["notify_all_uname"] = Join(nodes);
        lists["notify_available_uname"] = Join(nodes.Where(node =>
            snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Online));
        return lists;
    }

    /// <summary>The role of each instance on the nodes that may run something.</summary>
    public static Dictionary<ResourceOnNode, CloneRole> Roles(ClusterSnapshot snapshot, string resource) => (
        from node in snapshot.Members.Keys
        from instance in snapshot.InstancesOf(resource)
        let at = new ResourceOnNode(node, instance)
        let role = RoleOf(snapshot, at)
        where role is not null
        select (at, role.Value)).ToDictionary();

    /// <summary>A failed instance keeps its role until it is stopped. Null if no record of it is in force.</summary>
    public static CloneRole? RoleOf(ClusterSnapshot snapshot, ResourceOnNode at)
    {
        if (snapshot.Members.GetValueOrDefault(at.Node)?.State is not (MemberState.Online or MemberState.Unclean)
            || !snapshot.Resources.TryGetValue(at, out var record)
            || StaleRecordFilter.IsOfEarlierBoot(snapshot, at.Node, record))
        {
            return null;
        }

        return record switch
        {
            { State: RecordedState.Stopped } or { State: RecordedState.Unspecified, Agent: "" } => CloneRole.Inactive,
            { Promoted: true } when !ResourceOutcome.IsRoleUnknown(record) => CloneRole.Promoted,
            _ => CloneRole.Unpromoted,
        };
    }

    private static void Add(
        ClusterSnapshot snapshot, Dictionary<string, string> lists, string list, IEnumerable<ResourceOnNode> instances)
    {
        var sorted = instances.OrderBy(at => at.Node, StringComparer.Ordinal)
            .ThenBy(at => at.Resource, StringComparer.Ordinal).ToList();
        lists[$"notify_{list}_resource"] = Join(sorted.Select(at => snapshot.Renamed.InstanceNameOf(at.Resource)));
        lists[$"notify_{list}_uname"] = Join(sorted.Select(at => at.Node));
    }

    private static string Join(IEnumerable<string> names) =>
        string.Join(' ', names) is { Length: > 0 } text ? text : Empty;
}

/// <summary>What agents are told that an instance is.</summary>
internal enum CloneRole
{
    Inactive,
    Unpromoted,
    Promoted,
}
