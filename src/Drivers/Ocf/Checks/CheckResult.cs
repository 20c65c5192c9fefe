using System.Globalization;

namespace Microkernel.Drivers.Ocf;

/// <summary>What a check counts as on this node.</summary>
/// <param name="Failure">Why it began to count as failed; null while it counts as passed.</param>
/// <param name="Contradictions">How many runs in a row have found the opposite.</param>
internal sealed record CheckResult(string? Failure, int Contradictions = 0)
{
    public bool Passes => Failure is null;

    public static CheckResult? Parse(string? note) => note?.Split(' ', 2) is [var count, var failure]
        ? new(failure.Length > 0 ? failure : null, int.Parse(count, CultureInfo.InvariantCulture))
        : null;

    public string ToNote() => $"{Contradictions} {Failure}";

    /// <summary>Returns the result after one more run.</summary>
    public CheckResult After(CheckResult run, long rise, long fall)
    {
        if (run.Passes == Passes)
        {
            return this with { Contradictions = 0 };
        }

        var needed = run.Passes ? rise : fall;
        return Contradictions + 1 >= needed ? run : this with { Contradictions = Contradictions + 1 };
    }
}
