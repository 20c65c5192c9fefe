using System.CommandLine;
using Microkernel.Model;

namespace Microkernel;

/// <summary>A command-line option that takes a duration. Compiled into each sidecar that has one.</summary>
internal static class DurationOption
{
    /// <summary>Creates an option that refuses a value outside of a range, both ends included.</summary>
    public static Option<TimeSpan> Create(
        string name, string description, TimeSpan byDefault, TimeSpan min, TimeSpan max)
    {
        return new Option<TimeSpan>(name)
        {
            Description = description,
            HelpName = "DURATION",
            DefaultValueFactory = _ => byDefault,
            CustomParser = result =>
            {
                var text = result.Tokens[0].Value;
                if (!DurationText.TryParse(text, out var given) || given < min || given > max)
                {
                    var range = $"{DurationText.Format(min)} to {DurationText.Format(max)}";
                    result.AddError($"{name}: '{text}': expected {range}, as {DurationText.Format(byDefault)}");
                }

                return given;
            },
        };
    }
}
