using Microkernel.V1;

namespace Microkernel.Scheduling.Engine;

/// <summary>What a resource is made of.</summary>
internal enum ResourceKind
{
    Primitive,
    Group,
    Clone,
}

/// <summary>
/// A primitive, a group, or a clone, with what is configured, what is seen, and what is decided. Clones hold their
/// instances as children, groups their members.
/// </summary>
internal sealed class Resource(Cluster cluster, string id, ResourceKind kind, Resource? parent)
{
    // What primitives are made of.
    private static readonly List<Resource> None = [];

    // There are thousands of resources, and most have none of these.
    private List<GraphAction>? _actions;
    private List<Colocation>? _follows;
    private List<Colocation>? _followers;
    private List<LocationPreference>? _locations;
    private List<Node>? _danglingMigrations;

    private NodeSet _known;

    public Cluster Cluster { get; } = cluster;

    /// <summary>Gets the name; an instance of a clone ends in ":" and its number.</summary>
    public string Id { get; } = id;

    public ResourceKind Kind { get; } = kind;

    public Resource? Parent { get; set; } = parent;

    public List<Resource> Children { get; } = kind == ResourceKind.Primitive ? None : [];

    /// <summary>Gets or sets the name that people gave it, without the number of an instance.</summary>
    public string ConfiguredId { get; init; } = id;

    public required ResourceSettings Settings { get; set; }

    /// <summary>Gets or sets what it needs of a node.</summary>
    public IReadOnlyDictionary<string, int> Utilization
    {
        get => field ?? Settings.Utilization;
        set;
    }

    public bool Managed { get; set; } = true;

    public bool Maintenance { get; set; }

    /// <summary>Gets or sets whether it shall be left alone until somebody looks at it.</summary>
    public bool Blocked { get; set; }

    /// <summary>Gets or sets whether it is no longer declared, or an instance too many.</summary>
    public bool Orphan { get; set; }

    /// <summary>Gets or sets whether it failed.</summary>
    public bool Failed { get; set; }

    /// <summary>Gets or sets whether its failure is mended by a stop (not by a demotion).</summary>
    public bool RecoverByStop { get; set; }

    public bool FailureIgnored { get; set; }

    public bool StartPending { get; set; }

    public bool StopUnexpected { get; set; }

    /// <summary>Gets or sets whether it is looked for only where a location says so.</summary>
    public bool ExclusiveDiscovery { get; set; }

    public ResourceRole Role { get; set; } = ResourceRole.Stopped;

    public ResourceRole NextRole { get; set; }

    /// <summary>Gets why the next role is what it is; for people.</summary>
    public string NextRoleReason { get; private set; } = "";

    public int Priority { get; set; }

    /// <summary>Gets or sets the worth of being promoted, by which instances are sorted.</summary>
    public int SortIndex { get; set; }

    /// <summary>Gets or sets the scores of nodes.</summary>
    public required NodeTable Allowed { get; set; }

    /// <summary>Gets or sets how many instances of this clone were put on each node.</summary>
    public int[] InstanceCounts { get; set; } = [];

    /// <summary>Gets where it is looked for, by node; null: everywhere.</summary>
    public ResourceDiscovery[]? Discovery { get; set; }

    /// <summary>Gets or sets the nodes on which its state is known, as a set of bits.</summary>
    public NodeSet Known
    {
        get => _known;
        set => _known = value;
    }

    /// <summary>Gets or sets what failed, as "failed to start (no such file)"; empty where nothing did.</summary>
    public string Failure { get; set; } = "";

    /// <summary>Gets or sets why it is left alone; null where it is not, or for no more than that nobody manages it.
    /// </summary>
    public Pin? Pin { get; set; }

    /// <summary>Gets or sets why it must not start while it is nowhere: it may be active where nobody can look.
    /// </summary>
    public string? HeldUp { get; set; }

    /// <summary>Gets whether <see cref="HeldUp"/> counts: what runs where it answers is not looked for elsewhere.</summary>
    public bool IsHeldUp => HeldUp is not null && !RunningOn.Exists(n => n is { Online: true, Unclean: false });

    /// <summary>Gets or sets why it must not be promoted: another instance may be, where nobody can look.</summary>
    public string? PromotionHeldUp { get; set; }

    /// <summary>Gets the nodes where it must not run for what happened there, with the reasons.</summary>
    public List<(Node Node, string Reason)>? Bans { get; set; }

    /// <summary>Gets or sets what remembers where its scores come from; null where nobody asks.</summary>
    public ScoreTrace? Trace { get; set; }

    /// <summary>Gets or sets the nodes where it runs, or failed, with another definition than the one declared now.
    /// </summary>
    public NodeSet ChangedOn { get; set; }

    public List<Node> RunningOn { get; } = new(1);

    public Node? AssignedTo { get; set; }

    public bool Provisional { get; set; } = true;

    public bool Assigning { get; set; }

    public bool Merging { get; set; }

    /// <summary>Gets the name that a node knows an instance by, where it is not its own.</summary>
    public Dictionary<Node, string>? NamesOnNodes { get; set; }

    /// <summary>Gets or sets the node on which an operation of it is under way.</summary>
    public Node? PendingNode { get; set; }

    /// <summary>Gets or sets the node that it leaves in a live migration that has begun.</summary>
    public Node? MigrationSource { get; set; }

    /// <summary>Gets or sets the node that it comes to in a live migration that has begun.</summary>
    public Node? MigrationTarget { get; set; }

    /// <summary>Gets or sets whether it could lately not be migrated live, so that it is stopped and started instead.
    /// </summary>
    public bool MigrationFailed { get; set; }

    /// <summary>Gets the nodes on which a migration left something that has to be stopped.</summary>
    public List<Node> DanglingMigrations => _danglingMigrations ??= [];

    /// <summary>Gets or sets why it is stopped on a node though it runs on another one; empty when it is not.</summary>
    public string Doubt { get; set; } = "";

    public bool HasDanglingMigrations => _danglingMigrations is { Count: > 0 };

    public Node? LockNode { get; set; }

    /// <summary>Gets what this one follows.</summary>
    public List<Colocation> Follows => _follows ??= [];

    /// <summary>Gets what follows this one.</summary>
    public List<Colocation> Followers => _followers ??= [];

    /// <summary>Gets or sets whether something that follows it, near or far, may prefer or avoid a node (<see cref="Likings"/>).</summary>
    public bool FollowersLike { get; set; } = true;

    /// <summary>Gets or sets the same of what it follows.</summary>
    public bool PrimariesLike { get; set; } = true;

    public bool HasColocations => _follows is { Count: > 0 } || _followers is { Count: > 0 };

    public List<LocationPreference> Locations => _locations ??= [];

    public bool HasLocations => _locations is { Count: > 0 };

    /// <summary>Gets or sets whether any declared order speaks of it.</summary>
    public bool IsOrdered { get; set; }

    public List<GraphAction> Actions => _actions ??= [];

    public bool HasActions => _actions is { Count: > 0 };

    public bool IsClone => Kind == ResourceKind.Clone;

    public bool IsPromotable => IsClone && Settings.Clone!.Promotable;

    /// <summary>Gets whether instances differ from each other.</summary>
    public bool IsUnique => Settings.Clone?.Unique ?? Parent?.IsUnique ?? true;

    /// <summary>Gets the outermost resource that this one is a part of.</summary>
    public Resource Top => Parent is null ? this : Parent.Top;

    public bool IsActive => RunningOn.Count > 0;

    public bool IsInAnonymousClone => Top is { IsClone: true, IsUnique: false };

    public void SetNextRole(ResourceRole role, string reason) => (NextRole, NextRoleReason) = (role, reason);

    /// <summary>Returns the highest role of what it is made of, as it is or as it shall be.</summary>
    public ResourceRole RoleOf(bool current)
    {
        if (Kind == ResourceKind.Primitive)
        {
            return current ? Role : NextRole;
        }

        var highest = ResourceRole.Unknown;
        foreach (var child in Children)
        {
            var role = child.RoleOf(current);
            highest = role > highest ? role : highest;
        }

        return highest;
    }

    /// <summary>Returns the nodes that it is on, or is put on, without repetition.</summary>
    public IEnumerable<Node> Places(bool current)
    {
        if (Kind == ResourceKind.Primitive)
        {
            return current ? RunningOn : AssignedTo is null ? [] : [AssignedTo];
        }

        return Children.SelectMany(c => c.Places(current)).Distinct();
    }

    /// <summary>Returns the node that it is on, or is put on; null when none or where it is on several.</summary>
    public Node? Place(bool current)
    {
        if (Kind == ResourceKind.Primitive)
        {
            return current ? (RunningOn.Count > 0 ? RunningOn[0] : null) : AssignedTo;
        }

        Node? found = null;
        foreach (var child in Children)
        {
            if (child.Place(current) is { } place)
            {
                if (found is not null && found != place)
                {
                    return null;
                }

                found = place;
            }
        }

        return found;
    }

    /// <summary>Has it wait for a node that it was stopped on for that to leave in order, where resources do, and as long as they do.
    /// </summary>
    public void WaitFor(Node node, DateTimeOffset since)
    {
        var options = Cluster.Options;
        if (!options.ShutdownLock || Top.IsClone)
        {
            return;
        }

        if (options.ShutdownLockLimit > TimeSpan.Zero)
        {
            var until = since + options.ShutdownLockLimit;
            Cluster.Recheck(until);
            if (until <= options.Now)
            {
                return;
            }
        }

        LockNode = node;
    }

    /// <summary>Notes that it is known what it does on a node.</summary>
    public void MarkKnown(Node node) => _known.Add(node.Index);

    /// <summary>Adds a score for a node here and in all that it is made of.</summary>
    public void AddScore(Node? node, int score)
    {
        foreach (var child in Children)
        {
            child.AddScore(node, score);
        }

        if (node is not null)
        {
            Allowed.Add(node.Index, score);
            return;
        }

        for (var i = 0; i < Allowed.Length; i++)
        {
            Allowed.Add(i, score);
        }
    }

    /// <summary>Tells whether anything that it is made of fulfils a condition.</summary>
    public bool Any(Func<Resource, bool> test) => test(this) || Children.Any(c => c.Any(test));

    /// <summary>Returns all primitives that it is made of.</summary>
    public IEnumerable<Resource> Primitives() =>
        Kind == ResourceKind.Primitive ? [this] : Children.SelectMany(c => c.Primitives());

    public GraphAction? Find(string task, Node? node = null)
    {
        if (_actions is null)
        {
            return null;
        }

        foreach (var action in _actions)
        {
            if (action.Task == task && action.Interval == 0
                && (node is null ? !action.ClearsDoubt : action.Node is null || action.Node == node))
            {
                return action;
            }
        }

        return null;
    }

    public override string ToString() => Id;
}
