using System.Text.RegularExpressions;
using Microkernel.V1;

namespace Microkernel.Model.Agents;

/// <summary>Says which service a resource is, whatever its name.</summary>
public static partial class ServiceIdentity
{
    /// <summary>Returns a text for people that is equal for one service; null where only the name says it.</summary>
    public static string? Of(ResourceSpec resource, AgentTraitsTable agents)
    {
        var traits = agents.Of(resource.Agent);
        var agent = traits.AliasOf.Length > 0 ? traits.AliasOf : resource.Agent;
        var unit = ExclusiveUses.ServiceOf(agent);
        var values = ValuesOf(traits.IdentifyingParameters.Keys);
        if (values.Count == 0 && unit is null && !traits.IgnoresName)
        {
            return null;
        }

        values = values.Count > 0 ? values : ValuesOf(resource.Parameters.Keys.Union(resource.SecretParameters.Keys));
        return string.Join(' ', values.Prepend(unit ?? agent));

        List<string> ValuesOf(IEnumerable<string> names) =>
        [
            .. from name in names.Order(StringComparer.Ordinal)
               let value = resource.Parameters.GetValueOrDefault(name)
                   ?? resource.SecretParameters.GetValueOrDefault(name)?.ToString()
                   ?? traits.IdentifyingParameters[name]
               where value.Length > 0
               select $"{name}={(value[0] == '/' ? Detours().Replace(value, "") : value)}",
        ];
    }

    /// <summary>Returns the units or init scripts that would run the same daemon as a resource's agent.</summary>
    public static IEnumerable<string> PackagedAs(ResourceSpec resource, AgentTraitsTable agents)
    {
        var traits = agents.Of(resource.Agent);
        var isSecondInstance = resource.Parameters.GetValueOrDefault(traits.ConfigurationParameter) is { } path
            && !traits.PackagedConfigurations.Contains(Detours().Replace(path, ""));
        return isSecondInstance ? [] : traits.PackagedServices;
    }

    /// <summary>What a path means the same without. /var/run is a link to /run.</summary>
    [GeneratedRegex(@"^/var(?=/run/)|/\.?(?=/|\z)")]
    private static partial Regex Detours();
}
