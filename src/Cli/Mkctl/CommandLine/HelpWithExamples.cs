using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace Microkernel.Cli.CommandLine;

/// <summary>Writes the usual help of a command, then its examples.</summary>
internal sealed class HelpWithExamples : SynchronousCommandLineAction
{
    private readonly HelpAction _help;

    private HelpWithExamples(HelpAction help)
    {
        _help = help;
        _help.MaxWidth = Terminals.Terminal.DefaultWidth;
    }

    /// <inheritdoc/>
    public override bool ClearsParseErrors => true;

    /// <summary>Puts it in the place of the help of a root command and all below.</summary>
    public static void Install(RootCommand root)
    {
        var option = root.Options.OfType<HelpOption>().Single();
        option.Action = new HelpWithExamples((HelpAction)option.Action!);
    }

    /// <inheritdoc/>
    public override int Invoke(ParseResult parseResult)
    {
        var root = parseResult.RootCommandResult.Command;
        var output = parseResult.InvocationConfiguration.Output;
        if (parseResult.CommandResult.Command == root)
        {
            using var help = new StringWriter();
            parseResult.InvocationConfiguration.Output = help;
            _help.Invoke(parseResult);
            parseResult.InvocationConfiguration.Output = output;
            output.Write(CommandGroups.Regroup(help.ToString()));
            return 0;
        }

        // Only 'mkctl --help' lists the global options, and a subcommand does not take its parent's arguments.
        List<Symbol> omitted =
        [
            .. root.Options.Where(o => o is { Recursive: true, Hidden: false } and not HelpOption),
            .. parseResult.CommandResult.Command.Parents.OfType<Command>().SelectMany(parent => parent.Arguments),
        ];
        omitted.ForEach(symbol => symbol.Hidden = true);
        var result = _help.Invoke(parseResult);
        omitted.ForEach(symbol => symbol.Hidden = false);
        output.WriteLine("For global options such as --server, --output and --timeout, see: mkctl --help");
        output.WriteLine();

        if (parseResult.CommandResult.Command is ClusterCommand { Examples: { Count: > 0 } examples })
        {
            output.WriteLine("Examples:");
            foreach (var (line, remark) in examples)
            {
                output.WriteLine($"  {line}");
                output.WriteLine($"      {remark}");
            }

            output.WriteLine();
        }

        return result;
    }
}
