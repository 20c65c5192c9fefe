using System.CommandLine;
using System.CommandLine.Completions;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;

namespace Microkernel.Cli.Completion;

/// <summary>
/// <c>mkctl complete</c>: what the shells' scripts ask; a candidate a line, with a tab and what it means.
/// </summary>
internal sealed class CompleteCommand : ClusterCommand
{
    private readonly Argument<string[]> _words = new("WORD")
    {
        Description = "The words after mkctl up to the cursor; the last is the one to complete, and may be empty.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly KnownNames _names;

    /// <summary>Creates the command.</summary>
    public CompleteCommand(CommandEnvironment environment)
        : base("complete", "Tell a shell how a command line may continue.", environment)
    {
        _names = new KnownNames(environment);
        Hidden = true;
        Add(_words);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl complete -- get no", "Prints the completions of 'no'.")];

    /// <inheritdoc/>
    protected override Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var words = session.OptionalValue(_words) ?? [];
        var line = string.Join(
            ' ', words.Select(word => word.Contains(' ', StringComparison.Ordinal) ? $"\"{word}\"" : word));
        var root = (RootCommand)Parents.Single();
        _names.Teach(root);
        foreach (var item in root.Parse(line).GetCompletions(line.Length).Where(item => Fits(item, words)))
        {
            session.Out.WriteLine($"{item.Label}\t{SafeText.Line(item.Documentation ?? string.Empty).Split(". ")[0]}");
        }

        return Task.FromResult(ExitCodes.Ok);
    }

    private static bool Fits(CompletionItem item, string[] words)
    {
        var begun = words.Length == 0 ? string.Empty : words[^1];
        return item.Label.StartsWith(begun, StringComparison.Ordinal)
            && (begun.StartsWith('-') || !item.Label.StartsWith('-')) && item.Label is not ("-?" or "/?" or "/h");
    }
}
