using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using Outcome = Microkernel.Driver.V1.Outcome;

namespace Microkernel.Kernel.Claiming;

/// <summary>
/// A claim says that an instance may be active on a node, in one boot of it. It is part of the node's record of the
/// instance, so it is written in the same transaction, and the records of earlier versions are claims too. Nothing that
/// is declared releases one (ADR 0043). Pure.
/// </summary>
internal static class Claims
{
    /// <summary>Whether a record makes a claim, provided that its boot has not ended.</summary>
    public static bool IsMade(ResourceRecord record) =>
        ActiveState.IsPossible(record) || record.Kept != KeptClaim.Unspecified;

    /// <summary>Whether the claim of a record includes the promoted role.</summary>
    public static bool IncludesRole(ResourceRecord record) =>
        record.Promoted || record.LostRole || record.Kept == KeptClaim.Promoted;

    /// <summary>
    /// Whether a claim follows the declaration instead of the definition in it: it rests on a probe that could not
    /// tell, and a stop with that definition was of no use either.
    /// </summary>
    public static bool IsUnbound(ResourceRecord record) =>
        record is { Unconfirmed: true, State: RecordedState.StopFailed or RecordedState.Unspecified };

    /// <summary>
    /// Whether nobody has seen an instance run, and its agent refuses the definition or is incomplete. No fencing helps
    /// with that, so the claim ends with its declaration.
    /// </summary>
    public static bool IsRefused(ResourceRecord record) =>
        record is { Unconfirmed: true, State: RecordedState.StopFailed, LastFailure: { } failure }
        && (Outcome)failure.Outcome is Outcome.FailedHere or Outcome.FailedEverywhere;

    /// <summary>Whether an agent has failed on an instance, so that "not running" no longer releases it.</summary>
    public static bool NeedsStop(ResourceRecord record, string bootId) =>
        record is { State: RecordedState.Failed or RecordedState.StopFailed, Unconfirmed: false, UnmanagedFinding: "" }
        && record.LastFailure is { Operation: not "probe" } && record.BootId == bootId;

    /// <summary>Stands for the agent, parameters and Files that the claim of a record is about.</summary>
    public static ulong FingerprintOf(ResourceRecord record) => Fingerprints.Of(record.Digest, record.Files);

    public static bool IsSameDefinition(ResourceRecord one, ResourceRecord other) =>
        one.Digest == other.Digest && one.Files.Equals(other.Files);

    /// <summary>Whether a node holds a claim now.</summary>
    public static bool IsHeld(ClusterSnapshot snapshot, ResourceOnNode at)
    {
        var report = snapshot.Reports.GetValueOrDefault(at.Node);
        if (snapshot.Resources.GetValueOrDefault(at) is not { } record || !IsMade(record)
            || StaleRecordFilter.IsOfOtherBoot(record, report?.BootId ?? ""))
        {
            return false;
        }

        // A node is also offline when it is silent and declared a witness, which proves nothing.
        return snapshot.Members.GetValueOrDefault(at.Node) is not { State: MemberState.Offline } member
            || (member.Proof is null && report is not { Left: true } && ActiveState.IsPossible(record));
    }

    /// <summary>Whether it is the claim of a resource that was declared after a backup that is now restored.</summary>
    public static bool IsForgotten(ClusterSnapshot snapshot, ResourceOnNode at) =>
        snapshot.Resources[at].Forgotten && snapshot.DeclarationOf(at.Resource) is null && IsHeld(snapshot, at);

    /// <summary>
    /// What stays claimed after a probe or a monitor outside of management, whatever it saw: a person may be in the
    /// middle of a restart.
    /// </summary>
    public static KeptClaim Kept(ResourceRecord before, ResourceRecord seen, string bootId) =>
        before.Agent.Length == 0 || StaleRecordFilter.IsOfOtherBoot(before, bootId) ? KeptClaim.Unspecified
        : IncludesRole(before) && !seen.Promoted ? KeptClaim.Promoted
        : IsMade(before) && seen.State == RecordedState.Stopped ? KeptClaim.Active
        : KeptClaim.Unspecified;

    /// <summary>
    /// Whether a record describes the present. It is knowledge about one run of one core, about one definition with its
    /// Files, and about unbroken management.
    /// </summary>
    public static bool IsCurrent(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record)
    {
        var member = snapshot.Members.GetValueOrDefault(at.Node);
        if (record.Incarnation != member?.Incarnation || member.MayBeBooting || Refreshes.IsDue(snapshot, at, record))
        {
            return false;
        }
        if (record is not { Pending: PendingOrder.Unspecified, ExpectedFrom: "" } || !KeepsClaims(snapshot, at.Node))
        {
            return true;
        }

        var declared = snapshot.Find(Kind.Resource, InstanceNames.ResourceOf(at.Resource));
        if (record.Kept != KeptClaim.Unspecified)
        {
            var isTriedOut = record.Kept == KeptClaim.Tested && declared is not null && snapshot.IsDisabled(declared);
            return isTriedOut || !snapshot.IsManagedOn(at.Resource, at.Node);
        }
        if (declared is null)
        {
            return !IsRefused(record);
        }
        if (record.State != RecordedState.Stopped)
        {
            return !IsUnbound(record) || FingerprintOf(record) == snapshot.FingerprintOf(declared);
        }

        // A node in maintenance is probed before each start elsewhere, which takes a node that answers.
        return (record.StoppedAs == 0 || record.StoppedAs == snapshot.FingerprintOf(declared))
            && (member.State == MemberState.Online || !snapshot.HasOwnMaintenance(at.Node));
    }

    /// <summary>Whether an instance may be active on a node without a record that says so.</summary>
    public static bool IsUnknown(ClusterSnapshot snapshot, ResourceOnNode at)
    {
        // A node may have served since the backup, whatever that says of its role.
        var member = snapshot.Members.GetValueOrDefault(at.Node);
        if (StoreHistory.IsUnmet(member) && snapshot.Find(Kind.Node, at.Node) is not null)
        {
            return true;
        }

        // A leader of an earlier version would not order the probe.
        if (!IsLookedFor(snapshot, at) || !KeepsClaims(snapshot, snapshot.Leader?.Node ?? ""))
        {
            return false;
        }
        return member?.State switch
        {
            MemberState.Offline => false,
            null or MemberState.Unspecified => snapshot.Cluster is { FencingEnabled: true, StartupFencing: true },
            _ => snapshot.Resources.GetValueOrDefault(at) is not { } record || !IsCurrent(snapshot, at, record),
        };
    }

    /// <summary>Whether the configuration has a node probed for an instance that it has no claim on.</summary>
    public static bool IsLookedFor(ClusterSnapshot snapshot, ResourceOnNode at) =>
        snapshot.RunsResources(at.Node)
        && !snapshot.NotProbedOn(at.Node).Contains(InstanceNames.ResourceOf(at.Resource));

    /// <summary>The instances that keep a node from counting as empty.</summary>
    public static IEnumerable<string> On(ClusterSnapshot snapshot, string node) =>
        snapshot.Resources.NotableOn(node).Where(pair => IsHeld(snapshot, pair.Key)).Select(pair => pair.Key.Resource)
            .Union(UnknownOn(snapshot, node));

    /// <summary>The instances that a node has to be probed for; none where it has never had a core.</summary>
    public static IEnumerable<string> UnknownOn(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node) is { Incarnation.Length: > 0 }
            ? snapshot.OfKind(Kind.Resource).SelectMany(resource => snapshot.InstancesOf(resource.Name()))
                .Where(instance => IsUnknown(snapshot, new ResourceOnNode(node, instance)))
            : [];

    /// <summary>
    /// The refreshes that are due because a node in maintenance has lost its claims, by a boot or by going offline. A
    /// person may have moved those resources before that, so every node is probed, as at the end of the maintenance.
    /// </summary>
    public static HashSet<ResourceOnNode> LapsedInMaintenance(ClusterSnapshot snapshot) =>
    [
        .. from node in snapshot.Members.Keys
           where snapshot.HasOwnMaintenance(node)
           let lapsed = Math.Max(snapshot.Members.RevisionOf(node), snapshot.Reports.RevisionOf(node))
           from at in LapsedOn(snapshot, node)
           let scope = Refreshes.All with { Resource = InstanceNames.ResourceOf(at.Resource) }
           where snapshot.Refreshes.GetValueOrDefault(scope) < lapsed
               && snapshot.Refreshes.GetValueOrDefault(Refreshes.All) < lapsed
           select scope,
    ];

    /// <summary>
    /// The records of witnesses whose claims have ended. No probe replaces them, and they would count again once a
    /// restore has made their proof void.
    /// </summary>
    public static IEnumerable<ResourceOnNode> LapsedOnWitnesses(ClusterSnapshot snapshot) =>
        from node in snapshot.Members.Keys
        where !snapshot.RunsResources(node) && !snapshot.HasOwnMaintenance(node)
        from at in LapsedOn(snapshot, node)
        select at;

    /// <summary>The records of a node whose claims have ended with its boot, or because it is off.</summary>
    public static IEnumerable<ResourceOnNode> LapsedOn(ClusterSnapshot snapshot, string node) =>
        from pair in snapshot.Resources.NotableOn(node)
        where IsMade(pair.Value) && !IsHeld(snapshot, pair.Key)
        select pair.Key;

    private static bool KeepsClaims(ClusterSnapshot snapshot, string node) =>
        snapshot.Reports.GetValueOrDefault(node) is not { KeepsClaims: false };
}
