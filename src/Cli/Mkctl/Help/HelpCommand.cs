using System.CommandLine;
using Microkernel.Cli.CommandLine;

namespace Microkernel.Cli.Help;

/// <summary><c>mkctl help</c>: the everyday commands, all commands, or the help of one.</summary>
internal sealed class HelpCommand : ClusterCommand
{
    private readonly Argument<string[]> _words = new("NAME")
    {
        Description = "The words of a command, such as: node patch.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<bool> _all = new("--all") { Description = "List all commands, and the global options." };

    /// <summary>Creates the command.</summary>
    public HelpCommand(CommandEnvironment environment)
        : base("help", "Show the everyday commands, all commands, or the help of one.", environment)
    {
        Add(_words);
        Add(_all);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl help --all", "Lists all commands by task."),
        ("mkctl help node patch", "The same as 'mkctl node patch --help'."),
        ("mkctl help -o json", "Every command with its options and examples, for programs."),
    ];

    /// <inheritdoc/>
    protected override Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var root = (RootCommand)Parents.Single();
        var words = session.OptionalValue(_words) ?? [];
        var parsed = root.Parse(words, new ParserConfiguration { ResponseFileTokenReplacer = null });
        if (parsed.UnmatchedTokens.Count > 0)
        {
            throw UsageErrors.Of(parsed);
        }

        var command = parsed.CommandResult.Command;
        session.Print(
            CommandReference.Of(command),
            CommandReference.Below(command).Where(below => below != root).Select(CommandReference.PathOf),
            () => HelpWithExamples.Of(root).Write(parsed, session.Out, session.Value(_all)));
        return Task.FromResult(ExitCodes.Ok);
    }
}
