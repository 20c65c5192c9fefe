using Microkernel.EndToEnd.Chaos.Judging;

namespace Microkernel.EndToEnd.Chaos.Rounds;

/// <summary>How a round went.</summary>
/// <param name="Round">The round.</param>
/// <param name="Happened">What was done, and where.</param>
/// <param name="Recovery">How all became well after the fault ended; null when it never did.</param>
/// <param name="Violations">The promises that were broken, a line each; none if all is well.</param>
public sealed record RoundResult(
    Round Round, string Happened, Recovery? Recovery, IReadOnlyList<string> Violations);
