using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Planning;

/// <summary>Makes of an object in a request the one that is stored, for an apply and for its previews alike.</summary>
internal sealed class ObjectMerger(SecretVault vault, TimeProvider time)
{
    /// <summary>Puts the stored object in place of each of the <see cref="InitialObjects"/> that it keeps.</summary>
    public static IEnumerable<Object> WithoutInitial(
        ClusterSnapshot snapshot, IList<Object> manifests, ICollection<FieldWarning>? warnings = null)
    {
        var isInUse = manifests.Any(InitialObjects.IsMarked)
            && InitialObjects.IsInUse(snapshot.Objects.Values, manifests);
        foreach (var wanted in manifests)
        {
            if (isInUse && InitialObjects.IsMarked(wanted)
                && snapshot.Find(wanted.SpecCase, wanted.Name()) is { } kept && InitialObjects.Yields(wanted, kept))
            {
                warnings?.Add(kept.Warning("it stays as it is, because the cluster has other resources. To replace it, "
                    + $"remove the annotation {InitialObjects.Annotation}"));
                yield return kept;
                continue;
            }

            yield return wanted;
        }
    }

    public (Object Next, ApplyResult.Types.Change Change) Merge(
        ClusterSnapshot snapshot, Object wanted, ICollection<FieldWarning>? warnings = null)
    {
        if (wanted.SpecCase == Object.SpecOneofCase.None)
        {
            throw CallErrors.Invalid($"objects: '{wanted.Name()}' has no spec: expected one of {Kinds.Names}");
        }

        var next = InstanceNameChanges.Keep(snapshot, wanted).Clone();
        next.Metadata ??= new ObjectMeta();
        next.Metadata.Annotations.Remove(InitialObjects.Annotation);
        var isCreateOnly = next.Metadata.Revision == Defaults.CreateOnlyRevision;
        next.Metadata.Revision = isCreateOnly ? 0 : next.Metadata.Revision;
        var before = snapshot.Find(wanted.SpecCase, wanted.Name());
        if (wanted.Metadata?.Revision is { } expected and > 0 && expected != (before?.Metadata.Revision ?? 0))
        {
            throw CallErrors.ObjectChanged(wanted.Title(), expected, before?.Metadata.Revision);
        }

        if (next.Secret is { } secret)
        {
            vault.Seal(wanted.Name(), secret, before?.Secret);
        }

        if (next.Node is { Id: 0 } node && before is not null)
        {
            node.Id = before.Node.Id;
        }

        RequireNoCutOver(snapshot, next, before);
        if (RevertedGuests.AgainstManifest(wanted, before) is { } outdated)
        {
            throw CallErrors.Precondition($"{next.Title()}: {outdated}");
        }

        foreach (var hold in Holds.CarryOver(next, before))
        {
            warnings?.Add(next.Warning(
                $"spec.{hold} stays as a command has set it; to end that, use a command or give the field a value"));
        }

        next.Metadata.Revision = 0;
        if (before is null)
        {
            next.Metadata.Generation = 1;
            next.Metadata.Created = time.GetUtcNow().ToTimestamp();
            return (next, ApplyResult.Types.Change.Created);
        }
        if (next.Node is { } changed && changed.Id != before.Node.Id)
        {
            throw CallErrors.Invalid(
                $"{wanted.Title()}: spec.id: '{changed.Id}': expected {before.Node.Id}, it cannot be changed");
        }

        next.Metadata.Created = before.Metadata.Created;
        next.Metadata.Generation = before.Metadata.Generation;
        var same = before.Clone();
        same.Metadata.Revision = 0;
        if (same.SaysTheSameAs(next))
        {
            return (next, ApplyResult.Types.Change.Unchanged);
        }

        if (isCreateOnly)
        {
            throw CallErrors.Aborted($"{wanted.Title()} has been created meanwhile")
                .WithCode(CallFailureCode.ObjectChanged);
        }

        if (!same.Spec()!.SaysTheSameAs(next.Spec()!))
        {
            next.Metadata.Generation++;
        }

        return (next, ApplyResult.Types.Change.Configured);
    }

    /// <summary>While Pacemaker may manage the same services, only the marks of the cut-over keep both apart.</summary>
    private static void RequireNoCutOver(ClusterSnapshot snapshot, Object next, Object? before)
    {
        if (RivalPacemaker.IsExpected(snapshot.OfKind(Object.SpecOneofCase.Cluster))
            && RivalPacemaker.Against(next, before) is { } objection)
        {
            throw CallErrors.Precondition($"{next.Title()}: {objection}");
        }
    }
}
