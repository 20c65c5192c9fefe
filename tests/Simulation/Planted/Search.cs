using Microkernel.Consensus.Protocol;
using Simulation.Checks;

namespace Simulation.Planted;

/// <summary>The search for one planted defect.</summary>
/// <param name="Name">The defect.</param>
/// <param name="Expected">How the message of its violation begins. No other failure counts as a find.</param>
/// <param name="Play">Plays a seed with the defect (true) or without it, and throws the first violation.</param>
/// <param name="ReplayCommand">Returns the command that replays a seed with the defect.</param>
internal sealed record Search(string Name, string Expected, Action<int, bool> Play, Func<int, string> ReplayCommand)
{
    /// <summary>Looks for a seed that has the expected violation with the defect, and none without it.</summary>
    public bool Find(IEnumerable<int> seeds, TextWriter output)
    {
        foreach (var seed in seeds)
        {
            var failure = FailureOf(seed, isPlanted: true);
            if (!IsExpected(failure))
            {
                continue;
            }

            if (FailureOf(seed, isPlanted: false) is { } unplanted)
            {
                output.WriteLine($"{Name}: the seed also fails without it: {unplanted}\n  {ReplayCommand(seed)}");
                return false;
            }

            output.WriteLine($"{Name} is found: {failure}\n  {ReplayCommand(seed)}");
            return true;
        }

        output.WriteLine($"{Name} is NOT found by '{Expected}'");
        return false;
    }

    /// <summary>Prints how many seeds have the expected violation, and how many break another rule first.</summary>
    public bool Count(IEnumerable<int> seeds, TextWriter output)
    {
        var failures = seeds.Select(seed => FailureOf(seed, isPlanted: true)).ToList();
        var finds = failures.Count(IsExpected);
        var others = failures.OfType<string>().Where(failure => !IsExpected(failure))
            .CountBy(failure => failure.Split(':')[0]).Select(other => $"; {other.Value} by '{other.Key}'");
        output.WriteLine($"{Name}: {finds} of {failures.Count} by '{Expected}'{string.Concat(others)}");
        return finds > 0;
    }

    private bool IsExpected(string? failure) => failure?.StartsWith(Expected, StringComparison.Ordinal) == true;

    private string? FailureOf(int seed, bool isPlanted)
    {
        try
        {
            Play(seed, isPlanted);
            return null;
        }
#pragma warning disable CA1031 // A defect can make anything throw.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            var line = exception.Message.Split('\n')[0];
            return exception is ViolationException or RaftInvariantException
                ? line
                : $"{exception.GetType().Name}: {line}";
        }
    }
}
