using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Commands.Create;

/// <summary>An option that takes one of some values of an enumeration, by its name in any case.</summary>
internal sealed class ChoiceOption<T>(string name, string description, params T[] values)
    where T : struct, Enum
{
    private readonly Option<string?> _option = new(name) { Description = description };
    private readonly string[] _words = [.. values.Select(value => value.ToString().ToLowerInvariant())];

    /// <summary>Adds it to a command.</summary>
    public void AddTo(Command command)
    {
        _option.CompletionSources.Add(_words);
        command.Add(_option);
    }

    /// <summary>Returns the value; the unspecified one if the option is not given.</summary>
    /// <exception cref="CommandFailure">It is none of the values.</exception>
    public T Read(CommandSession session)
    {
        if (session.Value(_option) is not { } word)
        {
            return default;
        }

        var index = Array.IndexOf(_words, word.ToLowerInvariant());
        return index >= 0
            ? values[index]
            : throw CommandFailure.Usage(_option.Name, word, $"one of {string.Join(", ", _words)}");
    }
}
