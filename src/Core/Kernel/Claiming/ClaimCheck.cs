using Etcdserverpb;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Kernel.Claiming;

/// <summary>Why an action must not begin.</summary>
/// <param name="By">The record that is in the way.</param>
/// <param name="Reason">For people.</param>
internal sealed record Refusal(ResourceOnNode By, string Reason)
{
    /// <summary>The further records that use up a clone's limit. The end of any one may make room.</summary>
    public IEnumerable<ResourceOnNode> AlsoBy { get; init; } = [];
}

/// <summary>
/// Decides from the <see cref="Claims"/> whether an action may begin, whatever was planned. The transaction that
/// records its beginning has the <see cref="Conditions"/>, so of two actions that exclude each other only one begins.
/// Pure.
/// </summary>
internal sealed class ClaimCheck(ClusterSnapshot snapshot, string node, ExecuteRequest action)
{
    private readonly ResourceOnNode _at = new(node, action.Resource);
    private readonly ResourceOnNode _peer = new(action.Peer, action.Resource);
    private readonly string _resource = InstanceNames.ResourceOf(action.Resource);

    /// <summary>What must still be as in the snapshot when the beginning is recorded.</summary>
    public IEnumerable<Compare> Conditions =>
    [
        Tables.ObjectsGuard.NotAfter(snapshot.Revision),
        Tables.Members.NotAfter(node, snapshot.Revision),
        .. (Limit is null ? Nodes.Intersect([Own.ExpectedFrom]) : Nodes).Select(Unchanged),
        // The leader has probed for the aliases that it saw.
        .. AliasesElsewhere.Select(at => StoreOperations.NotAfter(KeyOf(at.Node, at.Resource), action.Revision)),
    ];

    /// <summary>The records that decide it, and that a person or a hypervisor may have outdated at any time.</summary>
    public IEnumerable<ResourceOnNode> ToProbeFirst => Unmanaged.Union(PossibleArrivals)
        .Union(ClaimsOfAliases.Select(alias => _at with { Node = alias.Node })).Where(rival => IsOnline(rival.Node));

    private IEnumerable<ResourceOnNode> AliasesElsewhere =>
        from alias in AddsCopy && Limit is not null ? Aliases.Of(snapshot, _resource) : []
        from instance in snapshot.InstancesOf(alias)
        from other in Nodes
        where other != node
        select new ResourceOnNode(other, instance);

    private IEnumerable<ResourceOnNode> ClaimsOfAliases => AliasesElsewhere.Where(at => Claims.IsHeld(snapshot, at));

    private IEnumerable<ResourceOnNode> Unmanaged =>
        AddsCopy && Limit is not null
            ? Nodes.Where(snapshot.HasOwnMaintenance).SelectMany(RivalsOn).Where(at => Claims.IsLookedFor(snapshot, at))
            : [];

    /// <summary>A hypervisor can complete a migration after its agent was killed.</summary>
    private IEnumerable<ResourceOnNode> PossibleArrivals =>
        from source in PossibleSources
        let destination = RecordOf(_at with { Node = source }).MayHaveLeftFor
        where destination.Length > 0 && destination != node && snapshot.RunsResources(destination)
        select _at with { Node = destination };

    private IEnumerable<string> PossibleSources => action.Order switch
    {
        Order.Start => Nodes,
        Order.Stop when Own.State == RecordedState.Failed => [node],
        _ => [],
    };

    private ResourceRecord Own => RecordOf(_at);

    private IEnumerable<string> Nodes =>
        snapshot.OfKind(Kind.Node).Select(found => found.Name()).Union(snapshot.Members.Keys);

    private bool IsPromotion => action.Order == Order.Promote;

    private bool AddsCopy => action.Order is Order.Start or Order.Promote;

    private bool IsMigration => action.Order is Order.Expect or Order.MigrateTo or Order.MigrateFrom;

    private bool Activates => AddsCopy || IsMigration;

    /// <summary>How many may have what the action claims; null where any number may, or it claims nothing.</summary>
    private long? Limit => snapshot.CloneOf(_resource) switch
    {
        _ when !Activates => null,
        { Promotable: { } roles } when IsPromotion => roles.HasMax ? roles.Max : 1,
        _ when IsPromotion => 0,
        { GloballyUnique: false, HasMax: true } clone when clone.Max < snapshot.HostCount => clone.Max,
        { GloballyUnique: false } => null,
        _ => 1,
    };

    /// <summary>Returns why the action must not begin; null where it may.</summary>
    public Refusal? Judge() =>
        AgainstRelease() ?? AgainstAction() ?? AgainstClaim() ?? AgainstPredecessor() ?? AgainstArrival()
        ?? AgainstAlias();

    /// <summary>What is known of the other nodes holds only for a start with the definition of this snapshot.</summary>
    public Refusal? AgainstDefinition(ResourceRecord begun)
    {
        var isAsDeclared = snapshot.Find(Kind.Resource, _resource) is { } declared
            && snapshot.FingerprintOf(declared) == Claims.FingerprintOf(begun);
        return action.Order != Order.Start || isAsDeclared ? null : new Refusal(_at, "its definition has just changed");
    }

    /// <summary>What is on its way to this node may arrive after an agent here has found nothing.</summary>
    private Refusal? AgainstRelease()
    {
        var source = _at with { Node = Own.ExpectedFrom };
        return RecordOf(source).Unfinished?.Order == PendingOrder.MigrateTo && Claims.IsHeld(snapshot, source)
            ? new Refusal(source, $"its migration from {source.Node} has not ended")
            : null;
    }

    /// <summary>An action that does not fit the records would overwrite a claim, or the definition in it.</summary>
    private Refusal? AgainstAction()
    {
        var reason = action.Order switch
        {
            Order.Probe => null,
            _ when !snapshot.IsManagedOn(action.Resource, node) => "it is not managed there",
            _ when Activates && !IsOnline(node) => $"{node} is not online",
            _ when Activates && !IsDeclared() => "it is not declared to run there",
            Order.Start or Order.Expect when Claims.IsHeld(snapshot, _at) && !IsExpectedOnly(Own, action.Peer) =>
                "it may be active there already",
            Order.Expect when !Claims.IsHeld(snapshot, _peer) || RecordOf(_peer).MigratedTo.Length > 0 =>
                $"it is not active on {action.Peer}",
            Order.MigrateTo when !IsExpectedOnly(RecordOf(_peer), node) || !IsOnline(action.Peer) =>
                $"{action.Peer} does not expect it",
            Order.MigrateFrom when RecordOf(_peer).MigratedTo != node => $"{action.Peer} has not sent it",
            Order.Promote or Order.MigrateTo when !Claims.IsHeld(snapshot, _at) => "it is not active there",
            Order.Reload when !Reloads.IsDue(snapshot, _at, Own) => "its change cannot be reloaded",
            _ => null,
        };
        return reason is null ? null : new Refusal(_at, reason);
    }

    /// <summary>Returns the claim of the same resource that is in the way, even an unmanaged one.</summary>
    public Refusal? AgainstClaim()
    {
        if (Limit is not { } limit)
        {
            return null;
        }

        var needsFencing =
            snapshot.DeclarationOf(_resource)?.Resource.Requires is not (V1.Requires.Quorum or V1.Requires.Nothing);
        var rivals = Nodes.Where(other => needsFencing || IsOnline(other)).SelectMany(RivalsOn)
            .Where(rival => rival != _at && !(IsMigration && rival == _peer))
            .Select(Against).OfType<Refusal>().ToList();
        var first = rivals.FirstOrDefault(new Refusal(_at, "its clone allows none"));
        return rivals.Count < limit ? null : first with { AlsoBy = [.. rivals.Skip(1).Select(rival => rival.By)] };
    }

    private Refusal? AgainstPredecessor() =>
        action.Order == Order.Start && snapshot.Find(Kind.Resource, _resource) is { } own
            ? new Predecessors(snapshot, own).Find()
            : null;

    /// <summary>
    /// Where an alias simply runs, a probe decides: it finds this resource there too, or the agent has marked a
    /// parameter as unique that is not. Anywhere else a probe could miss it.
    /// </summary>
    private Refusal? AgainstAlias() => (
        from at in ClaimsOfAliases
        where !IsOnline(at.Node) || RecordOf(at) is not { State: RecordedState.Started, Unfinished: null }
        select new Refusal(at, $"{at.Resource} is the same service, and may be active on {at.Node}")).FirstOrDefault();

    private Refusal? AgainstArrival() => (
        from at in PossibleArrivals
        where Activates && snapshot.Members.GetValueOrDefault(at.Node)?.State == MemberState.Unclean
        select new Refusal(at, $"its interrupted migration may have ended on {at.Node}")).FirstOrDefault();

    private Refusal? Against(ResourceOnNode rival)
    {
        if (Claims.IsHeld(snapshot, rival) && (!IsPromotion || MayBePromoted(rival)))
        {
            var claimed = IsPromotion ? "promoted" : "active";
            return new Refusal(rival, $"{rival.Resource} may be {claimed} on {rival.Node}");
        }

        return AddsCopy && Claims.IsUnknown(snapshot, rival)
            ? new Refusal(rival, $"the state of {rival.Resource} on {rival.Node} is unknown")
            : null;
    }

    private bool MayBePromoted(ResourceOnNode rival)
    {
        var record = RecordOf(rival);
        var isRoleKnown = record.State != RecordedState.Unspecified && Claims.IsCurrent(snapshot, rival, record);
        return !isRoleKnown || Claims.IncludesRole(record) || record.Kept == KeptClaim.Tested;
    }

    /// <summary>
    /// The instances that count against this one: itself, for a role all of its clone, and what was started before the
    /// resource became a globally unique clone or ceased to be one.
    /// </summary>
    private IEnumerable<ResourceOnNode> RivalsOn(string other)
    {
        var declared = IsPromotion ? snapshot.InstancesOf(_resource) : [action.Resource];
        var claimed = snapshot.Resources.NotableOn(other).Select(pair => pair.Key).Where(rival =>
            InstanceNames.ResourceOf(rival.Resource) == _resource && Claims.IsHeld(snapshot, rival)
            && (IsPromotion || rival.Resource == _resource || action.Resource == _resource));
        return declared.Select(instance => new ResourceOnNode(other, instance)).Union(claimed);
    }

    private Compare Unchanged(string other) => IsPromotion && action.Resource != _resource
        ? StoreOperations.NoneAfter(KeyOf(other, _resource) + ":", snapshot.Revision)
        : StoreOperations.NotAfter(KeyOf(other, action.Resource), snapshot.Revision);

    private string KeyOf(string other, string instance) =>
        Tables.Resources.KeyOf(new(other, snapshot.Renamed.InstanceNameOf(instance)));

    private ResourceRecord RecordOf(ResourceOnNode at) => snapshot.Resources.GetValueOrDefault(at) ?? new();

    private bool IsOnline(string other) => snapshot.Members.GetValueOrDefault(other)?.State == MemberState.Online;

    private bool IsDeclared() =>
        snapshot.RunsResources(node) && snapshot.InstancesOf(_resource).Contains(action.Resource);

    private static bool IsExpectedOnly(ResourceRecord record, string source) =>
        source.Length > 0 && record.ExpectedFrom == source && record.Unfinished is null;
}
