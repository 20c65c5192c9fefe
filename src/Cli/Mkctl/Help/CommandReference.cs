using System.CommandLine;
using System.CommandLine.Completions;
using System.CommandLine.Help;
using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Option = System.CommandLine.Option;

namespace Microkernel.Cli.Help;

/// <summary>All that the help says, as data. The manual's page on mkctl is made from it.</summary>
internal static class CommandReference
{
    /// <summary>Returns a command's words after <c>mkctl</c>.</summary>
    public static string PathOf(Command command) =>
        command.Parents.FirstOrDefault() is Command parent ? $"{PathOf(parent)} {command.Name}".TrimStart() : "";

    /// <summary>Returns a command and all below it that are not hidden.</summary>
    public static IEnumerable<Command> Below(Command command) =>
        command.Subcommands.Where(below => !below.Hidden).SelectMany(Below).Prepend(command);

    public static Struct Of(Command top) => StructuredResult.Of(
        ("commands", Below(top).Select(Describe)),
        ("groups", CommandGroups.All.Select(
            group => StructuredResult.Of(("purpose", group.Purpose), ("commands", group.Commands.Split(' '))))),
        ("similar", SimilarCommands.All.Select(similar => StructuredResult.Of(
            ("topic", similar.Topic), ("everyday", similar.Everyday.Select(Describe)),
            ("others", similar.Others.Select(Describe))))));

    private static Struct Describe(SimilarCommands.Use use) =>
        StructuredResult.Of(("command", use.Command), ("purpose", use.Purpose));

    private static Struct Describe(Command command) => StructuredResult.Of(
        ("path", PathOf(command)), ("description", command.Description ?? ""),
        ("arguments", command.Arguments.Where(argument => !argument.Hidden).Select(Describe)),
        ("options", command.Options.Where(option => option is { Hidden: false } and not HelpOption).Select(Describe)),
        ("notes", HelpNotes.Of(PathOf(command))),
        ("examples", ((command as ClusterCommand)?.Examples ?? []).Select(
            example => StructuredResult.Of(("line", example.Line), ("remark", example.Remark)))));

    private static Struct Describe(Argument argument) => StructuredResult.Of(
        ("name", argument.HelpName ?? argument.Name), ("description", argument.Description ?? ""),
        ("required", argument.Arity.MinimumNumberOfValues > 0), ("repeats", argument.Arity.MaximumNumberOfValues > 1),
        ("default", Text(argument.HasDefaultValue ? argument.GetDefaultValue() : null)));

    private static Struct Describe(Option option) => StructuredResult.Of(
        ("names", option.Aliases.Append(option.Name).OrderBy(name => name.Length)), ("value", ValueOf(option)),
        ("description", option.Description ?? ""), ("required", option.Required),
        ("default", Text(option.HasDefaultValue ? option.GetDefaultValue() : null)));

    private static string ValueOf(Option option)
    {
        if (option.ValueType == typeof(bool) || option.ValueType == typeof(bool?)
            || option.Arity.MaximumNumberOfValues == 0)
        {
            return "";
        }

        var choices = string.Join('|', option.GetCompletions(CompletionContext.Empty).Select(item => item.Label));
        return option.HelpName ?? (choices.Length > 0 ? choices : "VALUE");
    }

    private static string Text(object? value) => value switch
    {
        null or false => "",
        IEnumerable<string> several => string.Join(", ", several),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture) ?? "",
    };
}
