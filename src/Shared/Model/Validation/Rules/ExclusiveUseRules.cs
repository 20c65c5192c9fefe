using Microkernel.Model.Agents;
using static Microkernel.V1.Object;

namespace Microkernel.Model.Validation.Rules;

/// <summary>
/// Two resources that take one thing for themselves, as a disk or an address, and may be on two nodes. Nothing else
/// would keep them apart: each is started once, and the disk is mounted twice.
/// </summary>
internal static class ExclusiveUseRules
{
    public static void Check(ObjectSet set, ProblemCollector problems)
    {
        var users = new Dictionary<(string, string), List<V1.Object>>();
        var places = new Lazy<ResourcePlaces>(() => new ResourcePlaces(set));
        foreach (var resource in set.Of(SpecOneofCase.Resource))
        {
            foreach (var use in ExclusiveUses.Of(resource, set.Agents))
            {
                if (!users.TryGetValue((use.Kind, use.Name), out var others))
                {
                    users[(use.Kind, use.Name)] = others = [];
                }

                if (others.Find(other => places.Value.MayBeApart(other, resource)) is { } other)
                {
                    problems.Add(
                        resource, $"spec.parameters.{use.Parameter}", use.Name,
                        $"{other.Title()} uses this {use.Kind} too, and the two may run on two nodes",
                        "another one, or both in one Group");
                }

                others.Add(resource);
            }
        }
    }
}
