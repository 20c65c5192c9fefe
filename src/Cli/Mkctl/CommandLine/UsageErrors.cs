using System.CommandLine;
using System.CommandLine.Parsing;
using Microkernel.Cli.Failures;
using Microkernel.Model;

namespace Microkernel.Cli.CommandLine;

/// <summary>Turns what is wrong with a command line into one failure.</summary>
internal static class UsageErrors
{
    /// <summary>Arguments whose values may look like options.</summary>
    private static readonly string[] FreeText = ["COMMAND", "WORD", "TOKEN", "FILE", "DIR", "PATH"];

    /// <summary>Tells whether the command line is wrong.</summary>
    public static bool AreIn(ParseResult arguments) =>
        arguments.Errors.Count > 0 || OptionAsName(arguments) is not null;

    /// <summary>Tells whether nothing is wrong but that a command is missing, as after <c>mkctl driver</c>.</summary>
    public static bool IsIncomplete(ParseResult arguments) =>
        arguments.CommandResult.Command is { Action: null, Subcommands.Count: > 0 }
        && arguments.UnmatchedTokens.Count == 0 && arguments.Errors.Count == 1;

    /// <summary>Returns where help for the command is found.</summary>
    public static string HelpOf(ParseResult arguments) => $"{Path(arguments)} --help";

    /// <summary>Returns the failure.</summary>
    public static CommandFailure Of(ParseResult arguments)
    {
        if (arguments.UnmatchedTokens is ["help", ..])
        {
            return new CommandFailure(ExitCodes.Usage, "For help, add --help to a command.", HelpOf(arguments));
        }

        if (Familiar(arguments) is { } ours)
        {
            return new CommandFailure(
                ExitCodes.Usage, $"There is no such command. Did you mean 'mkctl {ours}'?", $"mkctl {ours} --help");
        }

        var messages = Missing(arguments) ?? Unknown(arguments)
            ?? [.. arguments.Errors.Select(e => e.Message).Distinct()];
        return new CommandFailure(ExitCodes.Usage, messages[0], HelpOf(arguments), [.. messages.Skip(1)]);
    }

    /// <summary>The parser skips an unknown word, and so takes "resource move" for "move" with a stray word.</summary>
    private static string? Familiar(ParseResult arguments)
    {
        var words = arguments.Tokens
            .Where(token => token.Type == TokenType.Command || arguments.UnmatchedTokens.Contains(token.Value))
            .Select(token => token.Value).Take(2).ToList();
        return words.Exists(arguments.UnmatchedTokens.Contains)
            ? FamiliarCommands.Find(words, arguments.RootCommandResult.Command)
            : null;
    }

    private static List<string>? Missing(ParseResult arguments)
    {
        var missing = arguments.CommandResult.Command.Arguments
            .Where(a => a.Arity.MinimumNumberOfValues > 0 && arguments.GetResult(a) is null or { Tokens.Count: 0 })
            .Select(a => $"{a.Name}: missing: {a.Description}").ToList();
        return missing.Count > 0 && arguments.UnmatchedTokens.Count == 0 ? missing : null;
    }

    private static List<string>? Unknown(ParseResult arguments)
    {
        var command = arguments.CommandResult.Command;
        if ((OptionAsName(arguments) ?? arguments.UnmatchedTokens.ElementAtOrDefault(0)) is not { } wrong)
        {
            return null;
        }

        var isOption = wrong.StartsWith('-');
        var known = isOption
            ? command.Options.Concat(arguments.RootCommandResult.Command.Options.Where(o => o.Recursive))
                .SelectMany(o => o.Aliases.Append(o.Name))
            : command.Subcommands.Select(c => c.Name);
        var near = NearestName.Find(wrong, known);
        var hint = near is null ? string.Empty : $" Did you mean '{near}'?";
        var what = isOption ? "an option" : command.Subcommands.Count > 0 ? "a command" : "an argument";
        return [$"'{wrong}' is not {what} of {Path(arguments)}.{hint}"];
    }

    /// <summary>The parser takes an option that it does not know for the value of an argument.</summary>
    private static string? OptionAsName(ParseResult arguments) =>
        arguments.CommandResult.Children.OfType<ArgumentResult>().Where(one => !FreeText.Contains(one.Argument.Name))
            .SelectMany(one => one.Tokens)
            .Intersect(arguments.Tokens.TakeWhile(token => token.Type != TokenType.DoubleDash))
            .FirstOrDefault(token => token.Value.StartsWith("--", StringComparison.Ordinal))?.Value;

    private static string Path(ParseResult arguments)
    {
        var names = new Stack<string>();
        for (SymbolResult? at = arguments.CommandResult; at is not null; at = at.Parent)
        {
            if (at is CommandResult { Command: var command })
            {
                names.Push(command is RootCommand ? "mkctl" : command.Name);
            }
        }

        return string.Join(' ', names);
    }
}
