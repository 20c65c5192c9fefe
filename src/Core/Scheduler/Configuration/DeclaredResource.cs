using Microkernel.Model;
using Microkernel.Scheduling.Reporting;
using Microkernel.V1;

namespace Microkernel.Scheduling.Configuration;

/// <summary>A declared resource with what its group and the cluster say filled in, and the constraints on it.</summary>
internal sealed class DeclaredResource
{
    private readonly EffectiveCluster _cluster;
    private string? _digest;

    public DeclaredResource(V1.Object declared, V1.Object? group, TopLevelResource topLevel, EffectiveCluster cluster)
    {
        Object = declared;
        TopLevel = topLevel;
        Name = declared.Name();
        _cluster = cluster;
        Managed = Spec.IsManaged(group?.Group, cluster);
        Stickiness = Spec.EffectiveStickiness(group?.Group, cluster);
        Priority = Spec.EffectivePriority(group?.Group);
        Disabled = Spec.TargetRole == TargetRole.Stopped ? new Reason(ReasonKind.Disabled)
            : group?.Group.TargetRole == TargetRole.Stopped ? new Reason(ReasonKind.GroupDisabled, group.Name()) : null;
        StaysUnpromoted = Spec.TargetRole == TargetRole.Unpromoted || group?.Group.TargetRole == TargetRole.Unpromoted;
    }

    public V1.Object Object { get; }

    public TopLevelResource TopLevel { get; }

    public string Name { get; }

    /// <summary>Gets or sets the position in <see cref="ClusterConfiguration.Resources"/>.</summary>
    public int Index { get; set; } = -1;

    public ResourceSpec Spec => Object.Resource;

    public int Stickiness { get; }

    public int Priority { get; }

    public CloneSpec? Clone => TopLevel.Clone;

    public bool IsPromotable => Clone?.Promotable is not null;

    public bool Managed { get; }

    /// <summary>Gets why it shall not run; null where it shall.</summary>
    public Reason? Disabled { get; }

    public bool StaysUnpromoted { get; }

    /// <summary>
    /// Gets whether it must never run twice; false where it is declared to require less than fencing.
    /// </summary>
    public bool NeedsFencing => Spec.Requires is not (Requires.Quorum or Requires.Nothing);

    /// <summary>Gets the digest of agent and parameters.</summary>
    public string Digest => _digest ??= DefinitionDigest.Of(Spec);

    /// <summary>
    /// Gets or sets the locations that name it or its group; the score of a group's counts for the first member.
    /// </summary>
    public (V1.Object Location, bool Counts)[] Locations { get; set; } = [];

    /// <summary>Gets or sets the colocations in which it follows.</summary>
    public Colocation[] Colocations { get; set; } = [];

    /// <summary>Gets or sets the colocations in which it is followed.</summary>
    public Colocation[] Followers { get; set; } = [];

    /// <summary>Gets or sets the orders in which it comes second.</summary>
    public Ordering[] Orderings { get; set; } = [];

    /// <summary>Gets or sets the orders in which it comes first.</summary>
    public Ordering[] Successors { get; set; } = [];

    /// <summary>Creates the declaration of an orphan: a resource that runs and is no longer declared.</summary>
    public static DeclaredResource Orphan(string name, bool managed, EffectiveCluster cluster) => new TopLevelResource(
        null, [new V1.Object { Metadata = new() { Name = name }, Resource = new() { Managed = managed } }],
        cluster).Members[0];

    /// <summary>Returns the on-fail policy of an operation.</summary>
    /// <param name="failed">What failed.</param>
    /// <param name="promoted">Whether it was promoted then.</param>
    public OnFail OnFail(Operation failed, bool promoted)
    {
        if (failed == Operation.Monitor)
        {
            // A monitor that is declared for one role says nothing of the others.
            var role = promoted ? Role.Promoted : Role.Unpromoted;
            var configured = Spec.Operations.Where(o => o.Operation == Operation.Monitor && (o.Role == role
                || o.Role is Role.Unspecified or Role.Started)).MaxBy(o => o.Role == role)?.OnFail;
            return configured is null or V1.OnFail.Unspecified ? V1.OnFail.Restart : configured.Value;
        }

        return Spec.OnFailOf(failed, _cluster);
    }
}
