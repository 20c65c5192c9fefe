using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>
/// Groups of which <c>ordered</c> or <c>collocated</c> is false: their members are resources by themselves, with a
/// constraint for what is left of the group.
/// </summary>
internal static class CibLooseGroup
{
    public static bool Is(IReadOnlyList<NvPair> pairs) =>
        IsOff(pairs, "ordered") || IsOff(pairs, "collocated", "colocated");

    public static void Import(
        SourceElement element, string id, IReadOnlyList<NvPair> pairs, List<(ObjectDraft Draft, string Id)> members,
        CibScope cib)
    {
        members.ForEach(m => cib.Tag(id, m.Id));
        var set = new ResourceSet();
        set.Resources.AddRange(members.Select(m => m.Draft.Object.Name()));
        var left = new List<string>();
        if (!IsOff(pairs, "ordered") && members.Count > 1)
        {
            Add("Order", new V1.Object { Order = new OrderSpec { Sets = { set.Clone() } } });
        }

        if (!IsOff(pairs, "collocated", "colocated") && members.Count > 1)
        {
            Add(
                "Colocation",
                new V1.Object { Colocation = new ColocationSpec { Score = Scores.Infinity, Sets = { set } } });
        }

        foreach (var pair in pairs)
        {
            pair.Element.IsHandled = true;
            if (CibMeta.NameOf(pair) is not ("ordered" or "collocated" or "colocated"))
            {
                members.ForEach(m => CibMeta.ApplyAround([pair], m.Draft, null, new HashSet<string>(), cib));
            }
        }

        cib.Context.Say(
            ChangedMeaning, element,
            "its members are not both ordered and colocated, so each becomes a separate Resource"
                + (left.Count > 0 ? $", with {string.Join(" and ", left)}" : string.Empty)
                + "; constraints that name the group are written out for each");

        void Add(string kind, V1.Object constraint)
        {
            var name = cib.Claim(kind, id);
            cib.Context.Add(constraint, name, element);
            left.Add($"{kind}/{name}");
        }
    }

    private static bool IsOff(IReadOnlyList<NvPair> pairs, params ReadOnlySpan<string> names)
    {
        foreach (var name in names)
        {
            if (pairs.Any(p => CibMeta.NameOf(p) == name && CibValues.Flag(p.Value) == false))
            {
                return true;
            }
        }

        return false;
    }
}
