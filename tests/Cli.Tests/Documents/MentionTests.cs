using System.CommandLine;
using System.Text.RegularExpressions;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Terminals;

namespace Microkernel.Cli.Tests.Documents;

/// <summary>No document speaks of a command or option that mkctl does not have.</summary>
public sealed partial class MentionTests
{
    public static TheoryData<string> Documents =>
    [
        .. Directory.EnumerateFiles(Path.Combine(Repository.Root, "docs"), "*.md", SearchOption.AllDirectories)
            .Append(Path.Combine(Repository.Root, "README.md"))
            .Select(file => Path.GetRelativePath(Repository.Root, file)).Order(StringComparer.Ordinal),
    ];

    [Theory]
    [MemberData(nameof(Documents))]
    public void Mention_OfMkctl_IsACommandThatThereIs(string file)
    {
        var text = File.ReadAllText(Path.Combine(Repository.Root, file));
        foreach (Match mention in Mentions().Matches(text))
        {
            var words = Words(mention.Groups[1].Value);
            var parsed = Root().Parse(words);
            Assert.True(
                parsed.UnmatchedTokens.Count == 0
                    && (parsed.CommandResult.Command is ClusterCommand || words.Length <= 1),
                $"{file}: 'mkctl {string.Join(' ', words)}': {string.Join("; ", parsed.Errors)}");
        }
    }

    /// <summary>Most blocks cannot be run here: they need other hosts, devices or packages.</summary>
    [Theory]
    [MemberData(nameof(Documents))]
    public void Command_InAShellBlock_Parses(string file)
    {
        var text = File.ReadAllText(Path.Combine(Repository.Root, file))
            .Replace("\\\n", " ", StringComparison.Ordinal);
        foreach (var command in ShellBlocks().Matches(text).SelectMany(block => Commands().Matches(block.Value)))
        {
            var line = command.Groups[1].Value.Replace('\'', '"');
            var errors = Root().Parse(line).Errors;
            Assert.True(errors.Count == 0, $"{file}: 'mkctl {line}': {string.Join("; ", errors)}");
        }
    }

    /// <summary>Takes out what says that a word may be left out or is one of several.</summary>
    private static string[] Words(string line)
    {
        line = line.ReplaceLineEndings(" ")
            .Split(['>', '<', ';', '&'])[0].Replace("\\|", "|", StringComparison.Ordinal);
        line = Choices()
            .Replace(line.Replace("[", "", StringComparison.Ordinal).Replace("]", "", StringComparison.Ordinal), "$1");
        return [.. line.Replace("...", "", StringComparison.Ordinal).Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .TakeWhile(word => word is not "|" and not "#")];
    }

    private static RootCommand Root() => CommandTree.Create(new CommandEnvironment(
        new Terminal { In = Stream.Null, Out = TextWriter.Null, Error = TextWriter.Null, Environment = _ => null },
        new GlobalOptions()));

    [GeneratedRegex("```sh\n.*?```", RegexOptions.Singleline)]
    private static partial Regex ShellBlocks();

    [GeneratedRegex(@"^ *mkctl (.+?)(?= +[#|>]| &&|;|$)", RegexOptions.Multiline)]
    private static partial Regex Commands();

    [GeneratedRegex("`mkctl ([^`]+)`")]
    private static partial Regex Mentions();

    [GeneratedRegex(@"(?<=\s|^)(\S+?)\|\S+")]
    private static partial Regex Choices();
}
