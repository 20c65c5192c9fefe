using System.Text.RegularExpressions;
using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>Checks parameters against what an agent says that it takes.</summary>
internal static partial class ParameterRules
{
    private static readonly HashSet<string> Booleans = new(StringComparer.OrdinalIgnoreCase)
    {
        "true", "false", "yes", "no", "on", "off", "1", "0", "y", "n", "ja",
    };

    /// <summary>
    /// Finds what is wrong; unknown and outdated names only warn, since agents take more than they tell.
    /// </summary>
    /// <param name="agent">What the agent says of itself.</param>
    /// <param name="parameters">What was given.</param>
    /// <param name="typesAreHints">
    /// Whether a value against its type only warns: scripts write types for forms, and take what they
    /// document.
    /// </param>
    public static IEnumerable<ParameterProblem> Check(
        Agent agent, AgentParameters parameters, bool typesAreHints = false)
    {
        foreach (var known in agent.Parameters)
        {
            var given = parameters.Values.Where(pair => ParameterNames.IsNamed(known, pair.Key)).ToList();
            if (given.Count == 0 && known.Required && !known.HasDefaultValue)
            {
                yield return Problem(known.Name, "required, but not given");
            }

            foreach (var (name, value) in given)
            {
                if (Expected(known, value) is { } expected && !(typesAreHints && IsDocumented(known, value)))
                {
                    yield return Problem(
                        name, $"got {Shown(known, parameters, name, value)}, expected {expected}", typesAreHints);
                }

                if (known.Deprecated)
                {
                    yield return Problem(name, "outdated, the agent says", warning: true);
                }
            }
        }
        foreach (var name in parameters.Values.Keys.Where(name => ParameterNames.Find(agent, name) is null))
        {
            yield return Problem(name, $"{agent.Name} does not say that it takes this", warning: true);
        }
    }

    /// <summary>Says what a value of a parameter's type is; null when this is one.</summary>
    public static string? Expected(Parameter parameter, string value) => parameter.Type switch
    {
        ParameterType.Integer when !Integer().IsMatch(value) => "a whole number",
        ParameterType.Boolean when !Booleans.Contains(value) => "true or false",
        ParameterType.Duration when !AgentDuration.TryParse(value, out _) => "a duration as 20s",
        ParameterType.Select when parameter.Options.Count > 0 && !parameter.Options.Contains(value) =>
            "one of " + string.Join(", ", parameter.Options),
        _ => null,
    };

    /// <summary>
    /// Whether the agent's own text has the value as a word, as "safe" in: "safe": kill processes without fuser.
    /// </summary>
    private static bool IsDocumented(Parameter parameter, string value) => value.Length > 0 && Regex.IsMatch(
        $"{parameter.Summary}\n{parameter.Description}", $@"(?<![\w-]){Regex.Escape(value)}(?![\w-])",
        RegexOptions.IgnoreCase);

    private static string Shown(Parameter parameter, AgentParameters given, string name, string value) =>
        parameter.Secret || given.IsSecret(name) ? "a secret value" : $"\"{value}\"";

    private static ParameterProblem Problem(string name, string message, bool warning = false) =>
        new() { Parameter = name, Message = message, Warning = warning };

    [GeneratedRegex(@"^\s*[+-]?[0-9]+\s*\z")]
    private static partial Regex Integer();
}
