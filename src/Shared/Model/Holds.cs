using Google.Protobuf;
using Google.Protobuf.Reflection;
using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>
/// A hold keeps the cluster from acting, as maintenance or a disabled resource does. It belongs to the one who set it:
/// a manifest that is silent about a hold ends it only if a manifest has set it (ADR 0062). Pure.
/// </summary>
public static class Holds
{
    /// <summary>The fields of specs that are holds, each with the value that makes it one.</summary>
    private static readonly Dictionary<string, object> Values = new()
    {
        ["maintenance"] = true,
        ["stopAllResources"] = true,
        ["standby"] = true,
        ["leave"] = true,
        ["managed"] = false,
        ["targetRole"] = TargetRole.Stopped,
    };

    /// <summary>Returns the holds that are in force on an object, whoever has set them.</summary>
    public static IEnumerable<string> On(V1.Object item) =>
        FieldsOf(item).Where(field => IsHeld(item.Spec()!, field)).Select(field => field.JsonName);

    /// <summary>Returns the holds of an object's kind to which it gives no value. False looks the same.</summary>
    public static IEnumerable<string> Unset(V1.Object item) =>
        FieldsOf(item).Where(field => !HasValue(item.Spec()!, field)).Select(field => field.JsonName);

    /// <summary>Makes an applied object into what is stored; returns the holds that it was silent about.</summary>
    /// <param name="next">What is applied. It has a revision if it is an edit of the object as it was read.</param>
    /// <param name="before">What is stored; null for nothing.</param>
    public static List<string> CarryOver(V1.Object next, V1.Object? before)
    {
        var meta = next.Metadata;
        var owned = before is null ? meta.Holds.ToList() : [.. before.Metadata.Holds.Intersect(On(before))];
        var earlier = before is null ? [] : On(before).ToList();
        var ofManifests = earlier.Intersect(before?.Metadata.ManifestHolds ?? []).Except(owned).ToList();
        var kept = new List<string>();
        if (before is not null && meta.Revision > 0)
        {
            owned.AddRange(On(next).Except(earlier).Union(meta.Holds));
        }
        else if (before is not null)
        {
            // A hold of an earlier version is in neither list.
            kept.AddRange(earlier.Except(ofManifests).Intersect(Unset(next)).Except(meta.EndedHolds));
            Set(next, kept);
            KeepQuarantine(meta, before.Metadata);
        }

        meta.EndedHolds.Clear();
        meta.Holds.Clear();
        meta.Holds.Add(On(next).Intersect(owned));
        meta.ManifestHolds.Clear();
        meta.ManifestHolds.Add(On(next).Except(owned).Except(earlier.Except(ofManifests)));
        return kept;
    }

    /// <summary>Tells whether an object is stored as disabled although its manifest does not say so.</summary>
    public static bool StaysDisabled(V1.Object manifest, V1.Object stored) =>
        On(stored).Except(On(manifest)).Contains("targetRole");

    /// <summary>Finds the groups and members that are missing from manifests, and keep their objects stopped.</summary>
    /// <param name="manifests">What is applied.</param>
    /// <param name="stored">All objects afterwards.</param>
    /// <returns>By the title of an applied object: its relatives that a command has disabled.</returns>
    public static ILookup<string, string> DisabledRelatives(
        IEnumerable<V1.Object> manifests, IReadOnlyCollection<V1.Object> stored)
    {
        var applied = manifests.Where(one => RoleOf(one) is not null).DistinctBy(one => one.Name())
            .ToDictionary(one => one.Name());
        var disabled = stored.Where(one => RoleOf(one) == TargetRole.Stopped && !applied.ContainsKey(one.Name())
            && !one.Metadata.ManifestHolds.Contains("targetRole")).Select(one => one.Name()).ToHashSet();
        return (
            from whole in stored
            from member in whole.Group?.Members ?? []
            from pair in new (string Name, string Relative)[] { (member, whole.Name()), (whole.Name(), member) }
            where disabled.Contains(pair.Relative)
            let manifest = applied.GetValueOrDefault(pair.Name)
            where manifest is not null && RoleOf(manifest) != TargetRole.Stopped
            select (Title: manifest.Title(), pair.Relative)).ToLookup(one => one.Title, one => one.Relative);

        static TargetRole? RoleOf(V1.Object one) => one.Resource?.TargetRole ?? one.Group?.TargetRole;
    }

    /// <summary>Has an edit take over a hold that a manifest has set, so that no later manifest ends it.</summary>
    public static void TakeOver(V1.Object edited, string hold) =>
        edited.Metadata.Holds.Add(edited.Metadata.ManifestHolds.Intersect([hold]));

    /// <summary>Returns a copy of a resource that has some holds as if a command had set them.</summary>
    public static V1.Object With(V1.Object resource, IReadOnlyCollection<string> holds)
    {
        var held = resource.Clone();
        Set(held, holds);
        held.Metadata.Holds.Add(holds);
        return held;
    }

    /// <summary>Gives an object the values that another of its kind has in the fields that can be holds.</summary>
    public static void Copy(V1.Object source, V1.Object target)
    {
        foreach (var field in FieldsOf(source))
        {
            field.Accessor.Clear(target.Spec());
            if (HasValue(source.Spec()!, field))
            {
                field.Accessor.SetValue(target.Spec(), field.Accessor.GetValue(source.Spec()));
            }
        }
    }

    private static void Set(V1.Object item, IReadOnlyCollection<string> holds)
    {
        foreach (var field in FieldsOf(item).Where(one => holds.Contains(one.JsonName)))
        {
            field.Accessor.SetValue(item.Spec(), Values[field.JsonName]);
        }
    }

    /// <summary>Whether a node is in quarantine, or was released from it, is no part of a manifest.</summary>
    private static void KeepQuarantine(ObjectMeta next, ObjectMeta before)
    {
        foreach (var name in (string[])[DrillReports.Quarantined, DrillReports.Released])
        {
            if (before.Annotations.TryGetValue(name, out var value))
            {
                next.Annotations[name] = value;
            }
        }
    }

    private static IEnumerable<FieldDescriptor> FieldsOf(V1.Object item) =>
        item.Spec()?.Descriptor.Fields.InFieldNumberOrder().Where(field => Values.ContainsKey(field.JsonName)) ?? [];

    private static bool IsHeld(IMessage spec, FieldDescriptor field) =>
        HasValue(spec, field) && Values[field.JsonName].Equals(field.Accessor.GetValue(spec));

    private static bool HasValue(IMessage spec, FieldDescriptor field) => field.HasPresence
        ? field.Accessor.HasValue(spec)
        : field.Accessor.GetValue(spec) is not (false or TargetRole.Unspecified);
}
