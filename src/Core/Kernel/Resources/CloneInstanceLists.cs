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
    /// <param name="snapshot">The store before the actions.</param>
    /// <param name="resource">The cloned resource.</param>
    /// <param name="planned">Instances that each operation is planned for, by the operation's name.</param>
    public static Dictionary<string, string> Of(
        ClusterSnapshot snapshot, string resource, ILookup<string, ResourceOnNode> planned)
    {
        var lists = new Dictionary<string, string>();
        foreach (var operation in Operations)
        {
            Add(snapshot, lists, operation, planned[operation]);
        }

        var instances = Instances(snapshot, resource).ToList();
        Add(snapshot, lists, "active", instances.Where(one => IsActive(one.Record)).Select(one => one.At));
        Add(snapshot, lists, "inactive", instances.Where(one => !IsActive(one.Record)).Select(one => one.At));
        Add(snapshot, lists, "promoted", instances.Where(one => IsActive(one.Record) && one.Record.Promoted)
            .Select(one => one.At));
        Add(snapshot, lists, "unpromoted", instances.Where(one => IsActive(one.Record) && !one.Record.Promoted)
            .Select(one => one.At));
        var nodes = snapshot.OfKind(Object.SpecOneofCase.Node).Select(node => node.Name()).ToList();
        lists["notify_all_uname"] = Join(nodes);
        lists["notify_available_uname"] = Join(nodes.Where(node =>
            snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Online));
        return lists;
    }

    /// <summary>Instances on nodes that may run something, with what their nodes recorded.</summary>
    public static IEnumerable<(ResourceOnNode At, ResourceRecord Record)> Instances(
        ClusterSnapshot snapshot, string resource) =>
        snapshot.Resources.Where(pair => InstanceNames.ResourceOf(pair.Key.Resource) == resource &&
                snapshot.Members.GetValueOrDefault(pair.Key.Node)?.State is MemberState.Online or MemberState.Unclean &&
                !StaleRecordFilter.IsOfEarlierBoot(snapshot, pair.Key.Node, pair.Value))
            .Select(pair => (pair.Key, pair.Value));

    /// <summary>Whether an instance counts as active.</summary>
    public static bool IsActive(ResourceRecord record) => record.State is RecordedState.Started;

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
