using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>Finds what an agent says of a parameter that was given, also by a family's name or for one node.</summary>
internal static class ParameterNames
{
    // As many as there are families in the catalogue of this driver.
    private static readonly ConcurrentDictionary<string, Regex> Patterns = new(StringComparer.Ordinal);

    public static Parameter? Find(Agent agent, string given) =>
        agent.Parameters.FirstOrDefault(known => IsNamed(known, given));

    public static bool IsNamed(Parameter known, string given)
    {
        if (known.Name == given)
        {
            return true;
        }

        if (!known.Family && !known.PerNode)
        {
            return false;
        }

        return Patterns.GetOrAdd($"{known.PerNode} {known.Family} {known.Name}", _ => Pattern(known)).IsMatch(given);
    }

    private static Regex Pattern(Parameter known)
    {
        // What X stands for, and a node's name, may have dots.
        var name = string.Join(@"\.", known.Name.Split('.').Select(part =>
            !known.Family || !ParameterPatterns.IsVariable(part)
                ? Regex.Escape(part)
                : part is "X" or "NODE" ? ".+" : "[^.]+"));
        return new Regex($"^{(known.PerNode ? @"(on\..+\.)?" : "")}{name}\\z", RegexOptions.CultureInvariant);
    }
}
