using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Commands.Silencing;

/// <summary>Selects problems by a code, an object or both, written as the status shows them.</summary>
internal sealed class ProblemArguments
{
    private readonly Argument<string[]> _words = new("PROBLEM")
    {
        Description = "A code such as MK-DRILL, the name of an object, or both. Default: all problems.",
        Arity = new ArgumentArity(0, 2),
    };

    public void AddTo(Command command) => command.Add(_words);

    /// <summary>Returns the code and the name; each is empty for all.</summary>
    public (string Code, string Name) Read(CommandSession session) =>
        (session.OptionalValue(_words) ?? []).Select(word => word[(word.IndexOf('/') + 1)..]).ToList() switch
        {
            [] => ("", ""),
            [{ Length: > 0 } code] when code.StartsWith("MK-", StringComparison.Ordinal) => (code, ""),
            [{ Length: > 0 } name] => ("", name),
            [{ Length: > 0 } code, { Length: > 0 } name] => (code, name),
            _ => throw CommandFailure.Usage(_words.Name, "", "a code or a name; leave it out for all problems"),
        };
}
