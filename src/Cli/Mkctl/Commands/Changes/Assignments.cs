using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Commands.Changes;

/// <summary>
/// Arguments of the form KEY=VALUE; <c>KEY=</c> and <c>KEY-</c> remove a key where there is one to remove.
/// </summary>
internal sealed class Assignments
{
    private readonly Argument<string[]> _texts;

    /// <summary>Creates them.</summary>
    /// <param name="description">What the keys are.</param>
    /// <param name="isRequired">Whether at least one must be given.</param>
    public Assignments(string description, bool isRequired) => _texts = new Argument<string[]>("KEY=VALUE")
    {
        Description = description,
        Arity = isRequired ? ArgumentArity.OneOrMore : ArgumentArity.ZeroOrMore,
    };

    /// <summary>Adds them to a command.</summary>
    public void AddTo(Command command) => command.Add(_texts);

    /// <summary>Returns keys and values in their order; the value is null where the key is to be removed.</summary>
    /// <exception cref="CommandFailure">One has no key, or is no assignment.</exception>
    public IReadOnlyList<(string Key, string? Value)> Read(CommandSession session) =>
        [.. (session.OptionalValue(_texts) ?? []).Select(Parse)];

    /// <summary>Reads one.</summary>
    /// <exception cref="CommandFailure">It has no key, or is no assignment.</exception>
    public static (string Key, string? Value) Parse(string text)
    {
        var cut = text.IndexOf('=', StringComparison.Ordinal);
        if (cut < 0 && text.Length > 1 && text.EndsWith('-'))
        {
            return (text[..^1], null);
        }

        return cut > 0
            ? (text[..cut], cut == text.Length - 1 ? null : text[(cut + 1)..])
            : throw CommandFailure.Usage("KEY=VALUE", text, "a value such as target=10.0.0.5, or target= to remove it");
    }
}
