using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary>Compares what a user has typed with the arguments that an agent's command describes.</summary>
internal static class CommandArguments
{
    /// <summary>Returns what an argument takes and means.</summary>
    public static string Describe(AgentParameter argument)
    {
        var value = argument.Options.Count > 0 ? string.Join('|', argument.Options) : "VALUE";
        var mark = argument.Required ? " (REQUIRED)"
            : argument.HasDefaultValue ? $" (default: {argument.DefaultValue})"
            : "";
        return $"{value}{mark} {argument.Summary}";
    }

    /// <summary>Returns the arguments that have a value.</summary>
    /// <exception cref="CommandFailure">One is unknown, is missing, or is none of its options.</exception>
    public static Dictionary<string, string> Check(
        AgentCommandInfo command, IEnumerable<(string Key, string? Value)> given)
    {
        var values = new Dictionary<string, string>();
        foreach (var (name, value) in given)
        {
            var known = command.Arguments.FirstOrDefault(one => one.Name == name) ?? throw CommandFailure.Usage(
                "KEY", name,
                $"an argument of {command.Name}: "
                    + string.Join(", ", command.Arguments.Select(one => one.Name).DefaultIfEmpty("it has none")));
            if (value is not null)
            {
                values[name] = known.Options.Count == 0 || known.Options.Contains(value)
                    ? value
                    : throw CommandFailure.Usage(name, value, $"one of {string.Join(", ", known.Options)}");
            }
        }

        var needed = command.Arguments.Where(one => one is { Required: true, DefaultValue: "" });
        return needed.FirstOrDefault(one => !values.ContainsKey(one.Name)) is { } missing
            ? throw CommandFailure.Usage(missing.Name, null, $"missing: expected {missing.Name}={Describe(missing)}")
            : values;
    }
}
