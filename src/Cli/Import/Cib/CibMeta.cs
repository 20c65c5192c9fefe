using System.Globalization;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>
/// Meta attributes. What a resource says itself wins over what its group says, that over its clone, and that over the
/// defaults.
/// </summary>
internal static class CibMeta
{
    private static readonly Dictionary<string, Action<CloneSpec, uint>> Counts = new()
    {
        ["clone-max"] = (c, n) => c.Max = n,
        ["clone-node-max"] = (c, n) => c.NodeMax = n,
        ["clone-min"] = (c, n) => c.Min = n,
        ["master-max"] = (c, n) => c.Promotable.Max = n,
        ["promoted-max"] = (c, n) => c.Promotable.Max = n,
        ["master-node-max"] = (c, n) => c.Promotable.NodeMax = n,
        ["promoted-node-max"] = (c, n) => c.Promotable.NodeMax = n,
    };

    private static readonly Dictionary<string, Action<CloneSpec, bool>> Flags = new()
    {
        ["ordered"] = (c, f) => c.Ordered = f,
        ["interleave"] = (c, f) => c.Interleave = f,
        ["globally-unique"] = (c, f) => c.GloballyUnique = f,
        ["notify"] = (c, f) => c.Notify = f,
        ["promotable"] = (_, _) => { },
    };

    /// <summary>Returns a name as it is written today.</summary>
    public static string NameOf(NvPair pair) => pair.Name.Replace('_', '-');

    /// <summary>Takes over what a resource says itself, and then what nobody says but the defaults.</summary>
    public static void ApplyOwn(List<NvPair> own, CibSubject agent, ObjectDraft draft, CibScope cib)
    {
        var said = own.Select(NameOf).ToHashSet(StringComparer.Ordinal);
        foreach (var pair in own.Concat(
            cib.Defaults.OfResource(agent, cib.Context).Where(p => !said.Contains(NameOf(p)))))
        {
            pair.Element.IsHandled = true;
            Set(pair, [draft.Object.Resource], draft, string.Empty, cib);
            if (cib.IsReplayed)
            {
                // Rules of locations may look at any of them.
                draft.Object.Metadata.Labels[NameOf(pair)] = pair.Value;
            }
        }

        cib.Resources[draft.Object.Name()] = (draft, said);
    }

    /// <summary>Takes over what is said around resources, by a group or a clone.</summary>
    /// <param name="pairs">What is said.</param>
    /// <param name="draft">The group, or the resource that is cloned.</param>
    /// <param name="clone">What is made of the clone's own attributes; null for a group.</param>
    /// <param name="inner">Names that the group within the clone says itself.</param>
    /// <param name="cib">The import.</param>
    public static void ApplyAround(
        IEnumerable<NvPair> pairs, ObjectDraft draft, CloneSpec? clone, IReadOnlySet<string> inner, CibScope cib)
    {
        var members = (draft.Object.Group?.Members ?? [draft.Object.Name()]).Select(m => cib.Resources[m]).ToList();
        foreach (var pair in pairs)
        {
            pair.Element.IsHandled = true;
            var name = NameOf(pair);
            if (clone is not null && ApplyToClone(name, pair, draft, clone, cib))
            {
                continue;
            }

            var silent = members.Where(m => !m.Said.Contains(name)).Select(m => m.Draft.Object.Resource).ToList();
            if (inner.Contains(name) || silent.Count == 0)
            {
                cib.Context.Say(Mapped, pair.Element,
                    "the resource inside it has its own value, which takes precedence");
            }
            else if (draft.Object.Group is { } group && silent.Count == members.Count
                && !cib.Defaults.Says(name) && SetGroup(name, pair.Value, group) is { } field)
            {
                cib.Context.Say(Mapped, pair.Element, $"{draft.Object.Title()} {field}");
            }
            else
            {
                Set(pair, silent, draft, draft.Object.Group is null ? string.Empty
                    : silent.Count == members.Count ? " of each member" : " of each member that says no other", cib);
            }
        }
    }

    private static void Set(NvPair pair, List<ResourceSpec> resources, ObjectDraft draft, string of, CibScope cib)
    {
        var name = NameOf(pair);
        if (CibResourceMeta.Find(name, pair.Value) is { } setter)
        {
            resources.ForEach(setter.Set);
            cib.Context.Say(Mapped, pair.Element, $"{draft.Object.Title()} {setter.Field}{of}");
            return;
        }

        var (severity, outcome) = CibResourceMeta.LossOf(name, pair.Value);
        cib.Context.Say(severity, pair.Element, outcome, severity == Mapped ? null : draft);
    }

    // Returns the field, or null when a group has none for it.
    private static string? SetGroup(string name, string value, GroupSpec group)
    {
        switch (name)
        {
            case "target-role" when CibValues.TargetRoleOf(value) is { } role:
                group.TargetRole = role;
                return $"targetRole {(role == TargetRole.Unspecified ? TargetRole.Started : role)}";
            case "is-managed" when CibValues.Flag(value) is { } managed:
                group.Managed = managed;
                return "managed";
            case "maintenance" when CibValues.Flag(value) is { } maintenance:
                group.Maintenance = maintenance;
                return "maintenance";
            case "resource-stickiness" when CibValues.Score(value) is { } stickiness:
                group.Stickiness = stickiness;
                return "stickiness";
            case "priority" when CibValues.Score(value) is { } priority:
                group.Priority = priority;
                return "priority";
            default:
                return null;
        }
    }

    private static bool ApplyToClone(string name, NvPair pair, ObjectDraft draft, CloneSpec clone, CibScope cib)
    {
        if (Counts.TryGetValue(name, out var count))
        {
            if (clone.Promotable is null && !name.StartsWith("clone-", StringComparison.Ordinal))
            {
                cib.Context.Say(Mapped, pair.Element, "it applies only to a promotable clone");
            }
            else if (uint.TryParse(pair.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
            {
                count(clone, number);
                cib.Context.Say(Mapped, pair.Element, $"{draft.Object.Title()} clone {name}");
            }
            else
            {
                CibValues.Wrong(pair, "a whole number", cib.Context);
            }

            return true;
        }

        if (Flags.TryGetValue(name, out var set))
        {
            if (CibValues.Flag(pair.Value) is { } flag)
            {
                set(clone, flag);
                cib.Context.Say(Mapped, pair.Element, $"{draft.Object.Title()} clone {name}");
            }
            else
            {
                CibValues.Wrong(pair, "true or false", cib.Context);
            }

            return true;
        }

        return false;
    }
}
