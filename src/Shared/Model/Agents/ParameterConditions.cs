using System.IO.Enumeration;

namespace Microkernel.Model.Agents;

/// <summary>Evaluates the conditions in an agent's traits: "NAME" or "NAME=PATTERN".</summary>
internal static class ParameterConditions
{
    /// <summary>Tells whether any of them holds.</summary>
    public static bool AnyHolds(IEnumerable<string> conditions, IReadOnlyDictionary<string, string> parameters) =>
        conditions.Select(condition => condition.Split('=', 2)).Any(parts =>
            parameters.TryGetValue(parts[0], out var value)
            && (parts is not [_, var pattern] || value.Split(',', StringSplitOptions.TrimEntries)
                .Any(item => FileSystemName.MatchesSimpleExpression(pattern, item))));
}
