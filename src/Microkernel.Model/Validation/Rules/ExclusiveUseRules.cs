using System.Net;
using System.Text.RegularExpressions;
using Microkernel.Model.Agents;
using static Microkernel.V1.Object;

namespace Microkernel.Model.Validation.Rules;

/// <summary>
/// Two resources that take one thing for themselves, as a disk or an address, and may be on two nodes. Nothing else
/// would keep them apart: each is started once, and the disk is mounted twice.
/// </summary>
internal static partial class ExclusiveUseRules
{
    public static void Check(ObjectSet set, ProblemCollector problems)
    {
        var users = new Dictionary<(string, string), List<V1.Object>>();
        var places = new Lazy<ResourcePlaces>(() => new ResourcePlaces(set));
        foreach (var resource in set.Of(SpecOneofCase.Resource))
        {
            foreach (var use in UsesOf(resource, set.Agents))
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

    private static IEnumerable<(string Kind, string Name, string Parameter)> UsesOf(
        V1.Object resource, AgentTraitsTable agents)
    {
        var parameters = resource.Resource.Parameters;
        foreach (var use in agents.Of(resource.Resource.Agent).ExclusiveUses)
        {
            var given = use.Parameters.FirstOrDefault(parameters.ContainsKey);
            var value = given is not null ? parameters[given].Trim()
                : use.DefaultsToName ? resource.InstanceName() : "";
            if (value.Length > 0 && !ParameterConditions.AnyHolds(use.SharedIf, parameters))
            {
                yield return (use.Kind, Normalized(use.Kind, value), given ?? use.Parameters.FirstOrDefault("name"));
            }
        }
    }

    private static string Normalized(string kind, string value) => kind switch
    {
        "address" => IPAddress.TryParse(value.Split('/', '%')[0], out var address) ? $"{address}" : value,
        "disk" => Slashes().Replace(value, "/"),
        _ => value,
    };

    [GeneratedRegex("/{2,}")]
    private static partial Regex Slashes();
}
