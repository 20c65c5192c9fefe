using Microkernel.Model;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using static Microkernel.V1.Object;
using PlannedAction = Microkernel.Scheduling.Plans.PlannedAction;

namespace Microkernel.Scheduling.Tests.Worlds;

/// <summary>A cluster to plan for: what is declared, what is seen, and what actions do to it.</summary>
internal sealed class World
{
    private const string Version = "version";

    public DateTimeOffset Now { get; set; } = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);

    public bool Quorate { get; set; } = true;

    public ClusterSpec Cluster { get; } = new();

    /// <summary>Gets all that is declared but the cluster and its nodes.</summary>
    public SortedList<string, V1.Object> Declared { get; } = new(StringComparer.Ordinal);

    public SortedList<string, NodeObservation> Nodes { get; } = new(StringComparer.Ordinal);

    public HashSet<string> UnprobedNodes { get; } = [];

    public Dictionary<(string Node, string Resource), ResourceObservation> Seen { get; } = [];

    /// <summary>Gets what agents say that it is worth to promote resources.</summary>
    public Dictionary<(string Node, string Resource), int> PromotionScores { get; } = [];

    public List<RequestedMove> Moves { get; } = [];

    public List<Hold> Holds { get; } = [];

    public bool Fencing => !Cluster.HasFencingEnabled || Cluster.FencingEnabled;

    public IEnumerable<string> Resources => Of(SpecOneofCase.Resource).Select(o => o.Name());

    public IEnumerable<V1.Object> Groups => Of(SpecOneofCase.Group);

    public V1.Object ClusterObject => new() { Metadata = new ObjectMeta { Name = "cluster" }, Cluster = Cluster };

    /// <summary>Gets all objects, as operators would declare them.</summary>
    public IReadOnlyList<V1.Object> Objects =>
    [
        ClusterObject,
        .. Nodes.Values.Select(n => new V1.Object
        {
            Metadata = new ObjectMeta { Name = n.Name },
            Node = new NodeSpec
            {
                Id = n.Id,
                Standby = n.Standby,
                Maintenance = n.Maintenance,
                Role = n.Witness ? NodeRole.Witness : NodeRole.Member,
                Attributes = { n.Attributes.ToDictionary() },
                Utilization = { n.Capacity.ToDictionary() },
            },
        }),
        .. Declared.Values,
    ];

    public V1.Object this[string name]
    {
        get => Declared[name];
        set
        {
            value.Metadata = new ObjectMeta { Name = name };
            Declared[name] = value;
        }
    }

    /// <summary>Returns the digest of a resource with no parameter but its version.</summary>
    public static string DigestOf(string version) => DefinitionDigest.Of(PlainResource(version));

    public static ResourceSpec PlainResource(string version) =>
        new() { Agent = "ocf:pacemaker:Dummy", Parameters = { [Version] = version } };

    public IEnumerable<V1.Object> Of(SpecOneofCase kind) => Declared.Values.Where(o => o.SpecCase == kind);

    public V1.Object? GroupOf(string resource)
    {
        // Asked for each name at each step of millions of plans.
        for (var i = 0; i < Declared.Count; i++)
        {
            if (Declared.GetValueAtIndex(i) is { Group: { } group } declared && group.Members.Contains(resource))
            {
                return declared;
            }
        }

        return null;
    }

    public string WholeOf(string name) => GroupOf(name)?.Name() ?? name;

    public CloneSpec? CloneOf(string resource) =>
        GroupOf(resource) is { } group ? group.Group.Clone_ : Declared.GetValueOrDefault(resource)?.Resource?.Clone_;

    public SchedulerInput Input() => Input(ClusterConfiguration.FromObjects(Objects));

    /// <summary>Returns what is seen now, with a configuration that was read before.</summary>
    public SchedulerInput Input(ClusterConfiguration configuration)
    {
        var declared = Resources.SelectMany(NamesOf).ToList();
        return new()
        {
            Time = Now,
            Quorate = Quorate,
            Configuration = configuration,
            Moves = [.. Moves],
            Holds = [.. Holds],
            Nodes = [.. Nodes.Values.Select(n => n with { Resources = Observations(n.Name, declared) })],
        };
    }

    /// <summary>Does what an action does when it succeeds.</summary>
    public void Apply(PlannedAction action)
    {
        var key = (action.Node, action.Resource);
        var done = At(key) with { Pending = null };
        Seen[key] = action.Kind switch
        {
            ActionKind.Probe =>
                done.State == ObservedState.Unknown ? done with { State = ObservedState.Stopped } : done,
            ActionKind.Start or ActionKind.MigrateFrom => Started(key),
            ActionKind.Stop => done with
            {
                State = ObservedState.Stopped,
                MigratedTo = null,
                MayBePromoted = false,
                LeftAt = Nodes[action.Node].Leaving ? Now : null,
            },
            ActionKind.Promote => done with { State = ObservedState.Promoted, YieldsRole = false },
            ActionKind.Demote => done with
            {
                State = done.State == ObservedState.Failed ? ObservedState.Failed : ObservedState.Started,
                MayBePromoted = false,
            },
            ActionKind.MigrateTo => done with { MigratedTo = action.Peer },
            ActionKind.Reload => done with { Digest = Started(key).Digest, Reloadable = false },
            _ => done,
        };
        if (action.Kind == ActionKind.Fence)
        {
            Fence(action.Node);
        }
    }

    public ResourceObservation At((string Node, string Resource) key) => Seen.GetValueOrDefault(key)
        ?? new ResourceObservation
        {
            Resource = key.Resource,
            State = UnprobedNodes.Contains(key.Node) ? ObservedState.Unknown : ObservedState.Stopped,
        };

    public bool IsActive((string Node, string Resource) key) =>
        Nodes[key.Node].Condition != NodeCondition.Offline && Seen.TryGetValue(key, out var seen)
        && (seen.State is ObservedState.Started or ObservedState.Promoted or ObservedState.Failed
                or ObservedState.StopFailed || seen.Pending is not (null or ActionKind.Probe));

    public IEnumerable<string> NodesRunning(string resource) => Nodes.Keys.Where(n => IsActive((n, resource)));

    /// <summary>Returns the names that nodes know a resource by.</summary>
    public IEnumerable<string> NamesOf(string resource) => CloneOf(resource) is { GloballyUnique: true } clone
        ? Enumerable.Range(0, clone.HasMax ? (int)clone.Max : Nodes.Values.Count(n => !n.Witness))
            .Select(i => $"{resource}:{i}")
        : [resource];

    /// <summary>Tells all that is declared and seen, for failed tests.</summary>
    public override string ToString()
    {
        IEnumerable<object> lines =
        [
            $"quorate {Quorate} {Cluster}",
            .. Nodes.Values.Select(n => $"{n.Name} {n.Condition} standby {n.Standby} maintenance {n.Maintenance} "
                + $"witness {n.Witness} unprobed {UnprobedNodes.Contains(n.Name)} "
                + string.Join(' ', n.Capacity.Select(c => $"{c.Key}={c.Value}"))),
            .. Declared.Values.Select(o => $"{o.Name()}: {o.Spec()}"),
            .. Seen.Select(s => $"{s.Key.Resource} on {s.Key.Node}: {s.Value.State} {s.Value.Pending}"
                + (s.Value.MayBePromoted ? " promoted" : "") + (s.Value.LastFailure is not { } failure ? ""
                    : $" {s.Value.FailureCount} failures, {failure.Operation} {failure.Scope} {Now - failure.Time} ago")),
            .. PromotionScores,
            .. Moves,
        ];
        return string.Concat(lines.Select(l => $"{l}\n"));
    }

    private void Fence(string node)
    {
        Nodes[node] = Nodes[node] with { Condition = NodeCondition.Offline, FenceUnderWay = false };
        foreach (var lost in Seen.Keys.Where(k => k.Node == node).ToList())
        {
            Seen.Remove(lost);
        }
    }

    // Failures belong to a definition: a changed one starts with a clean slate.
    private ResourceObservation Started((string Node, string Resource) key)
    {
        var before = At(key);
        var declared = Declared.GetValueOrDefault(key.Resource.Split(':')[0])?.Resource;
        var digest = declared is null ? "" : DefinitionDigest.Of(declared);
        var after = new ResourceObservation { Resource = key.Resource, State = ObservedState.Started, Digest = digest };
        return before.Digest.Length > 0 && before.Digest != digest ? after
            : after with
            {
                FailureCount = before.FailureCount,
                LastFailure = before.LastFailure,
                YieldsRole = before.YieldsRole,
            };
    }

    private List<ResourceObservation> Observations(string node, List<string> declared)
    {
        var all = new List<ResourceObservation>(declared.Count + 1);
        foreach (var name in UnprobedNodes.Contains(node) ? [] : declared)
        {
            if (!Seen.ContainsKey((node, name)))
            {
                Add(At((node, name)));
            }
        }

        foreach (var (key, seen) in Seen)
        {
            if (key.Node == node)
            {
                Add(seen);
            }
        }

        return all;

        void Add(ResourceObservation seen) =>
            all.Add(PromotionScores.TryGetValue((node, seen.Resource), out var score)
                ? seen with { PromotionScore = score }
                : seen);
    }
}
