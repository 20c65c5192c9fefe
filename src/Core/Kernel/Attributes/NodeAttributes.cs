using System.Globalization;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Attributes;

/// <summary>Reads node attributes: declared by operators, or reported by drivers, which takes precedence.</summary>
internal static class NodeAttributes
{
    private const string CapacityPrefix = "capacity:";
    private const string PromotionPrefix = "promotion:";
    private const string ProgressPrefix = "progress:";
    private const string DetailPrefix = "detail:";
    private const string UniquePrefix = "unique:";
    private const string BootPrefix = "boot:";
    private const string ProblemPrefix = "problem:";
    private const string ObstaclePrefix = "obstacle:";
    private const string NeedsPrefix = "needs:";
    private const string ClusterPrefix = "cluster:";

    /// <summary>Attributes that drivers reported and that still mean something, by node.</summary>
    public static ILookup<string, (string Name, AttributeRecord Record)> Reported(ClusterSnapshot snapshot) =>
        snapshot.Attributes.Where(pair => IsCurrent(snapshot, pair.Key.Node, pair.Value))
            .ToLookup(pair => pair.Key.Node, pair => (pair.Key.Name, pair.Value));

    /// <summary>Whether an attribute was reported of the node as it runs now, or lasts.</summary>
    public static bool IsCurrent(ClusterSnapshot snapshot, string node, AttributeRecord record) =>
        record.Lasting
            ? snapshot.Find(Object.SpecOneofCase.Node, node) is not null
            : snapshot.Members.GetValueOrDefault(node)?.State != MemberState.Offline &&
            snapshot.Reports.GetValueOrDefault(node)?.BootId == record.BootId;

    /// <summary>
    /// The attributes that a change sets: one, or that of every node where the name is one of the cluster.
    /// </summary>
    public static IEnumerable<AttributeOfNode> SetBy(ClusterSnapshot snapshot, AttributeChange change, string self)
    {
        var node = change.Node.Length > 0 ? change.Node : self;
        if (!change.Name.StartsWith(ClusterPrefix, StringComparison.Ordinal))
        {
            return [new AttributeOfNode(node, change.Name)];
        }

        return snapshot.OfKind(Object.SpecOneofCase.Node).Select(each => each.Name()).Append(node).Distinct()
            .Select(each => new AttributeOfNode(each, change.Name));
    }

    /// <summary>All attributes of a node.</summary>
    public static Dictionary<string, string> Of(ClusterSnapshot snapshot, Object node) =>
        Merge(node, Reported(snapshot)[node.Name()].Select(reported => (reported.Name, reported.Record.Value)));

    /// <summary>What was declared of a node and what was reported of it.</summary>
    public static Dictionary<string, string> Merge(Object node, IEnumerable<(string Name, string Value)> reported)
    {
        var all = node.Node.Attributes.ToDictionary(StringComparer.Ordinal);
        foreach (var (name, value) in reported)
        {
            all[name] = value;
        }

        return all;
    }

    /// <summary>What a node has for resources to use.</summary>
    public static Dictionary<string, int> CapacityOf(Object node, IReadOnlyDictionary<string, string> attributes)
    {
        var capacity = node.Node.Utilization.ToDictionary(StringComparer.Ordinal);
        foreach (var (name, value) in attributes)
        {
            if (name.StartsWith(CapacityPrefix, StringComparison.Ordinal) && Number(value) is { } number)
            {
                capacity[name[CapacityPrefix.Length..]] = number;
            }
        }

        return capacity;
    }

    /// <summary>
    /// How good it would be to promote a resource on a node, as its agent reported; null when it did not.
    /// </summary>
    public static int? PromotionScoreAt(ClusterSnapshot snapshot, ResourceOnNode at) =>
        ReportedOf(snapshot, at, PromotionPrefix) is { } value ? Number(value) : null;

    /// <summary>
    /// What a resource is busy with on a node beside its work, as its agent reported; null when with nothing.
    /// </summary>
    public static InstanceProgress? ProgressAt(ClusterSnapshot snapshot, ResourceOnNode at)
    {
        if (ReportedOf(snapshot, at, ProgressPrefix)?.Split(' ', 2) is not [var share, var activity] ||
            !uint.TryParse(share, NumberStyles.None, CultureInfo.InvariantCulture, out var percent))
        {
            return null;
        }

        return new InstanceProgress { Percent = Math.Min(percent, 100), Activity = activity };
    }

    /// <summary>
    /// The command that keeps a host from starting a resource when it boots; null when the host does not.
    /// </summary>
    public static string? BootRemedyAt(ClusterSnapshot snapshot, ResourceOnNode at) =>
        ReportedOf(snapshot, at, BootPrefix);

    /// <summary>What a resource's driver reports of the service on a node, for people.</summary>
    public static string DetailAt(ClusterSnapshot snapshot, ResourceOnNode at) =>
        ReportedOf(snapshot, at, DetailPrefix) ?? "";

    /// <summary>The problem that a resource's driver reports on a node; null for none, or a malformed one.</summary>
    public static Problem? ProblemAt(ClusterSnapshot snapshot, ResourceOnNode at) =>
        ProblemIn(ReportedOf(snapshot, at, ProblemPrefix), at.Resource);

    /// <summary>The resource whose problem an attribute reports; null for other attributes.</summary>
    public static string? SubjectOfProblem(ClusterSnapshot snapshot, string attribute) =>
        attribute.StartsWith(ProblemPrefix, StringComparison.Ordinal)
            ? snapshot.Renamed.NameOf(attribute[ProblemPrefix.Length..])
            : null;

    /// <summary>Reads the value of such an attribute.</summary>
    public static Problem? ProblemIn(string? value, string resource)
    {
        if (value?.Split(' ', 3) is not [var severity, var code, var text])
        {
            return null;
        }

        var headed = text.Split(" | headline: ", 2);
        var parts = headed[0].Split(" | ", 2);
        return new Problem
        {
            Code = code,
            Severity = severity == "critical" ? Severity.Critical : Severity.Warning,
            About = new ObjectReference { Kind = "Resource", Name = resource },
            Message = parts[0],
            Remedy = parts.ElementAtOrDefault(1) ?? "",
            Headline = headed.ElementAtOrDefault(1) ?? "",
        };
    }

    /// <summary>How good it would be to promote a resource on a node; null when nothing was reported.</summary>
    public static int? PromotionScoreOf(IReadOnlyDictionary<string, string> attributes, string resource) =>
        attributes.Count > 0 && attributes.TryGetValue(PromotionPrefix + resource, out var value)
            ? Number(value)
            : null;

    /// <summary>
    /// The resource that an attribute is about, which only its own agent may tell; null for all others.
    /// </summary>
    public static string? ResourceOf(string attribute) =>
        attribute.StartsWith(PromotionPrefix, StringComparison.Ordinal) ? attribute[PromotionPrefix.Length..]
        : attribute.StartsWith(ProgressPrefix, StringComparison.Ordinal) ? attribute[ProgressPrefix.Length..]
        : attribute.StartsWith(DetailPrefix, StringComparison.Ordinal) ? attribute[DetailPrefix.Length..]
        : attribute.StartsWith(ProblemPrefix, StringComparison.Ordinal) ? attribute[ProblemPrefix.Length..]
        : attribute.StartsWith(ObstaclePrefix, StringComparison.Ordinal) ? attribute[ObstaclePrefix.Length..]
        : null;

    /// <summary>What only one node may have and several do: what it is, its value, and the nodes.</summary>
    public static IEnumerable<(string Name, string Value, IReadOnlyList<string> Nodes)> Shared(
        ClusterSnapshot snapshot) =>
        from reported in snapshot.Attributes
        where reported.Key.Name.StartsWith(UniquePrefix, StringComparison.Ordinal)
            && IsCurrent(snapshot, reported.Key.Node, reported.Value)
        group reported.Key.Node by (Name: reported.Key.Name[UniquePrefix.Length..], reported.Value.Value) into same
        where same.Count() > 1
        orderby same.Key
        select (same.Key.Name, same.Key.Value, (IReadOnlyList<string>)[.. same.Order(StringComparer.Ordinal)]);

    /// <summary>Each report of how many of which nodes a resource needs; a later one has a higher sequence.</summary>
    public static IEnumerable<(ResourceOnNode At, ulong Sequence, int Count, string[] Nodes)> Needs(
        ClusterSnapshot snapshot)
    {
        foreach (var (key, record) in snapshot.Attributes)
        {
            if (key.Name.StartsWith(NeedsPrefix, StringComparison.Ordinal) && IsCurrent(snapshot, key.Node, record)
                && record.Value.Split(' ') is [var first, var second, .. { Length: > 0 } nodes]
                && ulong.TryParse(first, out var sequence) && byte.TryParse(second, out var count))
            {
                var resource = snapshot.Renamed.NameOf(key.Name[NeedsPrefix.Length..]);
                yield return (new ResourceOnNode(key.Node, resource), sequence, count, nodes);
            }
        }
    }

    /// <summary>What drivers report against takeovers on their nodes.</summary>
    public static IEnumerable<TakeoverObstacle> Obstacles(ClusterSnapshot snapshot) =>
        from reported in snapshot.Attributes
        where reported.Key.Name.StartsWith(ObstaclePrefix, StringComparison.Ordinal)
            && IsCurrent(snapshot, reported.Key.Node, reported.Value)
        let parts = reported.Value.Value.Split(' ', 2)
        select new TakeoverObstacle
        {
            Resource = InstanceNames.ResourceOf(snapshot.Renamed.NameOf(reported.Key.Name[ObstaclePrefix.Length..])),
            Node = reported.Key.Node,
            Code = parts[0],
            Reason = parts[^1],
        };

    private static string? ReportedOf(ClusterSnapshot snapshot, ResourceOnNode at, string prefix) =>
        snapshot.Attributes.GetValueOrDefault(
            new AttributeOfNode(at.Node, prefix + snapshot.Renamed.InstanceNameOf(at.Resource))) is { } reported &&
        IsCurrent(snapshot, at.Node, reported)
            ? reported.Value
            : null;

    private static int? Number(string value) => Scores.TryParse(value, out var number) ? number : null;
}
