using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>rsc_colocation: what runs together, or apart.</summary>
internal static class CibColocations
{
    public static void Import(CibScope cib)
    {
        var made = new List<ObjectDraft>();
        foreach (var element in cib.In("constraints").Where(e => e.Name == "rsc_colocation").ToList())
        {
            if (Import(element, cib) is { } draft)
            {
                made.Add(draft);
            }
        }

        if (!cib.IsReplayed)
        {
            CibCycles.LeaveOut(made, cib);
        }
    }

    private static ObjectDraft? Import(SourceElement element, CibScope cib)
    {
        var id = element.Take("id") ?? "colocation";
        if (CibValues.Score(element.Take("score") ?? "0") is not { } score)
        {
            element.TakeWhole();
            cib.Context.Say(LeftOut, element, "expected a score");
            return null;
        }

        if (score == 0)
        {
            element.TakeWhole();
            cib.Context.Say(NoCounterpart, element, "a score of 0 says nothing");
            return null;
        }

        var spec = new ColocationSpec { Score = score, NodeAttribute = element.Take("node-attribute") ?? string.Empty };
        if (spec.NodeAttribute == "#uname")
        {
            spec.NodeAttribute = string.Empty;
        }

        if (CibValues.Flag(element.Take("influence") ?? string.Empty) is { } influence)
        {
            spec.Influence = influence;
        }

        if (element.Children.Any(c => c.Name == "resource_set")
            ? !SetSets(element, spec, cib)
            : !SetPair(element, spec, cib))
        {
            return null;
        }

        var name = cib.Claim("Colocation", id);
        var draft = cib.Context.Add(new V1.Object { Colocation = spec }, name, element);
        cib.Context.Say(Mapped, element, $"Colocation/{name}");
        return draft;
    }

    private static bool SetSets(SourceElement element, ColocationSpec spec, CibScope cib)
    {
        if (CibSets.Read(element, cib) is not { Count: > 0 } sets)
        {
            return false;
        }

        spec.Sets.AddRange(sets);
        return true;
    }

    private static bool SetPair(SourceElement element, ColocationSpec spec, CibScope cib)
    {
        var (rsc, withRsc) = (element.Take("rsc"), element.Take("with-rsc"));
        var (role, withRole) = (element.Take("rsc-role"), element.Take("with-rsc-role"));
        if (CibSets.OfTags([rsc, withRsc], element, cib) is { } sets)
        {
            sets[0].Role = CibValues.RoleOf(role);
            sets[1].Role = CibValues.RoleOf(withRole);
            spec.Sets.AddRange(sets);
            return true;
        }

        var resource = cib.Find(rsc, element);
        var with = resource is null ? null : cib.Find(withRsc, element);
        if (resource is null || with is null)
        {
            return false;
        }

        spec.Resource = resource.Name;
        spec.With = with.Name;
        spec.ResourceRole = RoleOf(role, resource);
        spec.WithRole = RoleOf(withRole, with);
        return true;
    }

    private static Role RoleOf(string? said, CibReference reference) =>
        CibValues.RoleOf(said) is not Role.Unspecified and var role ? role
            : reference.IsPromoted ? Role.Promoted : Role.Unspecified;
}
