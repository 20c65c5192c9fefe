using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Model;

namespace Microkernel.Cli.Commands.Create;

/// <summary>The option that says how strong a constraint is.</summary>
internal static class ScoreOption
{
    /// <summary>Creates it.</summary>
    public static Option<string?> Create(string description) => new("--score")
    {
        Description = description,
        HelpName = "SCORE",
    };

    /// <summary>Returns its value; INFINITY where it was not given.</summary>
    /// <exception cref="CommandFailure">It is no score.</exception>
    public static int Read(CommandSession session, Option<string?> option) => session.Value(option) switch
    {
        null => Scores.Infinity,
        var text when Scores.TryParse(text, out var score) && Math.Abs((long)score) <= Scores.Infinity => score,
        var text =>
            throw CommandFailure.Usage("--score", text, "a number from -1000000 to 1000000, INFINITY or -INFINITY"),
    };
}
