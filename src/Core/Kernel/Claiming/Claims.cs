using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Kernel.Claiming;

/// <summary>
/// A claim says that an instance may be active on a node, in one boot of it. It is part of the node's record of the
/// instance, so it is written in the same transaction, and the records of earlier versions are claims too. This class
/// reads the claims of a cluster; <see cref="ClaimRules"/> says what releases one. Pure.
/// </summary>
internal static class Claims
{
    /// <summary>Whether a record makes a claim, provided that its boot has not ended.</summary>
    public static bool IsMade(ResourceRecord record) =>
        ActiveState.IsPossible(record) || record.Kept != KeptClaim.Unspecified;

    /// <summary>Whether the claim of a record includes the promoted role.</summary>
    public static bool IncludesRole(ResourceRecord record) =>
        record.Promoted || record.LostRole || record.Kept == KeptClaim.Promoted;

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

        if (snapshot.Members.GetValueOrDefault(at.Node) is not { State: MemberState.Offline } member)
        {
            return true;
        }

        // A node is also offline when it is silent and declared a witness, which proves nothing.
        var isProvenEmpty = member.Proof is not null || report is { Left: true };
        return !isProvenEmpty && ActiveState.IsPossible(record);
    }

    /// <summary>Whether it is the claim of a resource that was declared after a backup that is now restored.</summary>
    public static bool IsForgotten(ClusterSnapshot snapshot, ResourceOnNode at) =>
        snapshot.Resources[at].Forgotten && snapshot.DeclarationOf(at.Resource) is null && IsHeld(snapshot, at);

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

        if (record is not { Pending: PendingOrder.Unspecified, ExpectedFrom: "" })
        {
            return true;
        }

        var declared = snapshot.Find(Kind.Resource, InstanceNames.ResourceOf(at.Resource));
        if (record.Kept != KeptClaim.Unspecified)
        {
            return IsStillKept(snapshot, at, record, declared);
        }

        if (declared is null)
        {
            return ClaimRules.StateOf(record) != ClaimState.Refused;
        }

        if (record.State != RecordedState.Stopped)
        {
            return !ClaimRules.FollowsDeclaration(record) || FingerprintOf(record) == snapshot.FingerprintOf(declared);
        }

        var isStoppedAsDeclared = record.StoppedAs == 0 || record.StoppedAs == snapshot.FingerprintOf(declared);
        // A node in maintenance is probed before each start elsewhere, which takes a node that answers.
        var isLostInMaintenance = member.State != MemberState.Online && snapshot.HasOwnMaintenance(at.Node);
        return isStoppedAsDeclared && !isLostInMaintenance;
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

        if (!IsLookedFor(snapshot, at))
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

    /// <summary>A kept claim is probed once the cluster is in charge again.</summary>
    private static bool IsStillKept(
        ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record, V1.Object? declared)
    {
        var isUnderTest = record.Kept == KeptClaim.Tested && declared is not null && snapshot.IsDisabled(declared);
        return isUnderTest || !snapshot.IsManagedOn(at.Resource, at.Node);
    }
}
