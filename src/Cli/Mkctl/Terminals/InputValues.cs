using System.Text;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Terminals;

/// <summary>Reads values of one line each, such as passwords. It takes all of the input, or refuses it.</summary>
internal static class InputValues
{
    /// <summary>What .NET makes of a byte that it cannot read.</summary>
    public const char Undecodable = '\uFFFD';

    /// <summary>Prompts for each value without showing it. Without a keyboard, it reads a line for each.</summary>
    /// <exception cref="CommandFailure">A value is missing, or there is more input than that.</exception>
    public static string[] Ask(Terminal terminal, IReadOnlyList<string> names, string owner)
    {
        if (names.Count == 0)
        {
            return [];
        }

        if (terminal.ReadKey is not { } readKey)
        {
            return ReadLines(terminal, names);
        }

        string[] typed = [.. names.Select(name => Type(terminal, name, owner, readKey))];
        // The rest of a pasted text must neither be lost nor reach the shell.
        var hasMore = false;
        while (terminal.HasKey())
        {
            hasMore |= readKey().Key != ConsoleKey.Enter;
        }

        return hasMore ? throw TooManyLines(names) : Complete(typed, names);
    }

    /// <summary>Reads a line for each name.</summary>
    /// <exception cref="CommandFailure">A value is missing, or there are more lines.</exception>
    public static string[] ReadLines(Terminal terminal, IReadOnlyList<string> names)
    {
        var lines = terminal.ReadLines();
        return lines.Length > names.Count ? throw TooManyLines(names) : Complete(lines, names);
    }

    private static string[] Complete(string[] values, IReadOnlyList<string> names) =>
        names.Where((_, i) => i >= values.Length || values[i].Length == 0).FirstOrDefault() is { } missing
            ? throw CommandFailure.Usage(
                missing, null, "there is no value: type it, or give it as a line of standard input")
            : values;

    private static CommandFailure TooManyLines(IReadOnlyList<string> names) => new(
        ExitCodes.Usage,
        $"The input has more lines than the {names.Count} for {string.Join(", ", names)}; nothing was changed.",
        "Give one line for each value. For a secret of several lines, apply a manifest of kind Secret, or use "
        + "'mkctl create file --secret'.");

    private static string Type(Terminal terminal, string name, string owner, Func<ConsoleKeyInfo> readKey)
    {
        terminal.Error.Write($"{name} of {owner}: ");
        var text = new StringBuilder();
        for (var key = readKey(); key.Key != ConsoleKey.Enter; key = readKey())
        {
            if (key.Key == ConsoleKey.Backspace)
            {
                text.Length = Math.Max(0, text.Length - 1);
            }
            else
            {
                text.Append(key.KeyChar);
            }
        }

        terminal.Error.WriteLine();
        var value = text.ToString();
        return value.Any(one => one == Undecodable || (char.IsControl(one) && one != '\t'))
            ? throw CommandFailure.Usage(
                name, null, "it contains a control key, or a character that is not in the terminal's encoding")
            : value;
    }
}
