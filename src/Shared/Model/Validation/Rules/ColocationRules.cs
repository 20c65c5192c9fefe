using Microkernel.V1;

namespace Microkernel.Model.Validation.Rules;

/// <summary>Validates each colocation by itself: a pair, or sets.</summary>
internal static class ColocationRules
{
    public static void Check(V1.Object o, ProblemCollector problems)
    {
        if (o.Colocation is not { } colocation)
        {
            return;
        }

        if (colocation.Score == 0)
        {
            problems.Add(
                o, "spec.score", null, "Missing or 0, which has no effect", "a score, INFINITY or -INFINITY");
        }

        SetRules.CheckEither(
            o, colocation.Resource, "resource", colocation.With, "with", colocation.Sets.Count, problems);
        if (colocation.Resource.Length > 0 && colocation.Resource == colocation.With)
        {
            problems.Add(o, "spec.with", colocation.With, "A resource cannot be colocated with itself",
                "another resource or group");
        }

        LocationRules.CheckRole(o, colocation.ResourceRole, "spec.resourceRole", problems);
        LocationRules.CheckRole(o, colocation.WithRole, "spec.withRole", problems);
        SetRules.Check(o, colocation.Sets, problems);
        for (var i = 0; i < colocation.Sets.Count; i++)
        {
            LocationRules.CheckRole(o, colocation.Sets[i].Role, $"spec.sets[{i}].role", problems);
            if (colocation.Sets[i].Action != OrderAction.Unspecified)
            {
                problems.Add(o, $"spec.sets[{i}].action", $"{colocation.Sets[i].Action}",
                    "A colocation applies to roles, not to actions", "role");
            }
        }
    }
}
