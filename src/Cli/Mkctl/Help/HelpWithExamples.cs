using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Terminals;

namespace Microkernel.Cli.Help;

/// <summary>Writes the usual help of a command, then its notes, its examples and the commands like it.</summary>
internal sealed class HelpWithExamples : SynchronousCommandLineAction
{
    private const string Indent = "  ";

    private readonly HelpAction _help;

    private HelpWithExamples(HelpAction help)
    {
        _help = help;
        _help.MaxWidth = Terminal.DefaultWidth;
    }

    /// <inheritdoc/>
    public override bool ClearsParseErrors => true;

    /// <summary>Puts it in the place of the help of a root command and all below.</summary>
    public static void Install(RootCommand root)
    {
        var option = root.Options.OfType<HelpOption>().Single();
        option.Action = new HelpWithExamples((HelpAction)option.Action!);
    }

    /// <summary>Returns the one that is installed.</summary>
    public static HelpWithExamples Of(RootCommand root) =>
        (HelpWithExamples)root.Options.OfType<HelpOption>().Single().Action!;

    /// <inheritdoc/>
    public override int Invoke(ParseResult parseResult)
    {
        Write(parseResult, parseResult.InvocationConfiguration.Output, listsAll: false);
        return ExitCodes.Ok;
    }

    /// <summary>Writes the help of the command that a command line names.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="output">Where the help goes.</param>
    /// <param name="listsAll">Whether mkctl's own help has all commands, or the everyday ones.</param>
    public void Write(ParseResult parsed, TextWriter output, bool listsAll)
    {
        var (root, command) = (parsed.RootCommandResult.Command, parsed.CommandResult.Command);
        if (command == root)
        {
            output.Write(listsAll ? CommandGroups.Regroup(Usual(parsed)) : EverydayHelp.Text);
            return;
        }

        // Only 'mkctl help --all' lists the global options, and a subcommand does not take its parent's arguments.
        List<Symbol> omitted =
        [
            .. root.Options.Where(o => o is { Recursive: true, Hidden: false } and not HelpOption),
            .. command.Parents.OfType<Command>().SelectMany(parent => parent.Arguments),
        ];
        omitted.ForEach(symbol => symbol.Hidden = true);
        output.Write(Usual(parsed));
        omitted.ForEach(symbol => symbol.Hidden = false);
        foreach (var paragraph in Additions(command))
        {
            output.WriteLine(string.Join('\n', paragraph));
            output.WriteLine();
        }
    }

    private static IEnumerable<IEnumerable<string>> Additions(Command command)
    {
        yield return ["For global options such as --server and --output, see: mkctl help --all"];

        var path = CommandReference.PathOf(command);
        foreach (var (index, note) in HelpNotes.Of(path).Index())
        {
            var lines = HelpNotes.Lines(note, Terminal.DefaultWidth - Indent.Length).Select(line => Indent + line);
            yield return index == 0 ? lines.Prepend("Notes:") : lines;
        }

        if (command is ClusterCommand { Examples: { Count: > 0 } examples })
        {
            yield return examples.Select(example => $"  {example.Line}\n      {example.Remark}").Prepend("Examples:");
        }

        foreach (var similar in SimilarCommands.Of(path, isGroup: command is not ClusterCommand))
        {
            yield return similar.Lines();
        }
    }

    private string Usual(ParseResult parsed)
    {
        using var text = new StringWriter();
        var output = parsed.InvocationConfiguration.Output;
        parsed.InvocationConfiguration.Output = text;
        _help.Invoke(parsed);
        parsed.InvocationConfiguration.Output = output;
        return text.ToString();
    }
}
