using System.Globalization;

namespace Microkernel.Drivers.Ocf;

/// <summary>What a check counts as on this node.</summary>
/// <param name="Failure">Why it began to count as failed; null while it counts as passed.</param>
/// <param name="Contradictions">How many runs in a row have found the opposite.</param>
internal sealed record CheckResult(string? Failure, int Contradictions = 0)
{
    /// <summary>Gets a digest of the parameters that the last counted run had.</summary>
    public string Definition { get; init; } = "";

    /// <summary>Gets whether an edit has broken the check, so that it neither passes nor fails.</summary>
    public bool IsBroken { get; init; }

    public bool Passes => Failure is null;

    public bool Fails => !Passes && !IsBroken;

    public static CheckResult? Parse(string? note)
    {
        if (note?.Split('\n', 4) is not [var count, var definition, var isBroken, var failure])
        {
            return null;
        }

        return new(failure.Length > 0 ? failure : null, int.Parse(count, CultureInfo.InvariantCulture))
        {
            Definition = definition,
            IsBroken = bool.Parse(isBroken),
        };
    }

    public string ToNote() => $"{Contradictions}\n{Definition}\n{IsBroken}\n{Failure}";

    /// <summary>Returns the result after one more run.</summary>
    public CheckResult After(CheckResult run, long rise, long fall)
    {
        // A wrong command, port or URL would otherwise ban all hosts at once.
        if (!run.Passes && run.Definition != Definition && !Fails)
        {
            return this with { Failure = run.Failure, IsBroken = true };
        }

        var contradictions = run.Passes == Passes ? 0 : Contradictions + 1;
        return IsBroken || contradictions >= (run.Passes ? rise : fall)
            ? run
            : this with { Contradictions = contradictions, Definition = run.Definition };
    }
}
