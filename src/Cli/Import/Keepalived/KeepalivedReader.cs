using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.Import.Sources;

namespace Microkernel.Import.Keepalived;

/// <summary>
/// Reads keepalived.conf(5). Each statement is an element whose label has its arguments; reports show only the keyword,
/// since arguments may be passwords.
/// </summary>
internal static partial class KeepalivedReader
{
    private const int DepthMax = 16;

    /// <exception cref="DamagedSourceException">Its braces do not match.</exception>
    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file)
    {
        var root = new SourceElement(file.Name, 1, 1, SourceStyle.Commands) { IsHandled = true };
        var open = new Stack<SourceElement>([root]);
        foreach (var (index, line) in SourceText.Decode(content).Split('\n').Index())
        {
            var words = new List<string>();
            foreach (var word in Word().Matches(line).Select(m => m.Value).TakeWhile(w => w[0] is not ('#' or '!')))
            {
                if (word is not ("{" or "}"))
                {
                    words.Add(word);
                    continue;
                }

                EndStatement(words, index + 1, open.Peek());
                if (word == "{" && open.Count < DepthMax && open.Peek().Children is [.., var last])
                {
                    open.Push(last);
                }
                else if (word == "{" || open.Pop() == root)
                {
                    throw new DamagedSourceException($"Expected a keyword, found \"{word}\"", index + 1, 1);
                }
            }

            EndStatement(words, index + 1, open.Peek());
        }

        return open.Count == 1 ? root : throw new DamagedSourceException("{ is not closed", open.Peek().Line, 1);
    }

    /// <summary>Returns the arguments of a statement.</summary>
    public static string[] Arguments(this SourceElement statement) =>
        statement.Label.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Takes the last statement with a keyword, and returns its arguments; null where there is none.</summary>
    public static string[]? Setting(this SourceElement block, string keyword) =>
        block.TakeChildren(keyword).LastOrDefault(statement => statement.Damage is null)?.Arguments();

    /// <summary>Takes the lines of the blocks with a keyword.</summary>
    public static List<SourceElement> Entries(this SourceElement block, string keyword)
    {
        var entries = block.TakeChildren(keyword).SelectMany(list => list.Children).ToList();
        entries.ForEach(entry => entry.IsHandled = true);
        return entries.FindAll(entry => entry.Damage is null);
    }

    /// <summary>Returns the number that arguments begin with; null where there is none.</summary>
    public static int? Number(this IEnumerable<string>? arguments) =>
        short.TryParse(arguments?.FirstOrDefault(), CultureInfo.InvariantCulture, out var number) ? number : null;

    private static void EndStatement(List<string> words, int line, SourceElement block)
    {
        if (words.Count == 0)
        {
            return;
        }

        var isComputed = words[0][0] is '@' or '~' || words.Exists(word => Parameter().IsMatch(word));
        var plain = words.ConvertAll(word => KeepalivedCommands.Unquoted(word).Replace('\n', ' '));
        block.Add(new SourceElement(plain[0], line, 1, SourceStyle.Commands)
        {
            Label = string.Join('\n', plain.Skip(1)),
            Shown = plain is ["vrrp_instance" or "vrrp_sync_group" or "vrrp_script", var name]
                ? $"{plain[0]} {name}" : plain[0].Split('=')[0],
            Damage = isComputed ? "parameters, templates and conditions are not followed; write the outcome here"
                : KeepalivedFiles.IsInclude(plain[0]) && block.Parent is not null
                    ? "it is not followed within a block; write the file's lines here"
                : plain[0] is "priority" or "weight" or "interval" or "timeout" or "rise" or "fall"
                    && plain.Skip(1).Number() is null
                    ? "expected a whole number"
                : null,
        });
        words.Clear();
    }

    [GeneratedRegex("""("(\\.|[^"\\])*"|'[^']*'|\$\{\w+\}|\{\{[^{}]*\}\}|[^\s{}#!])+|[{}#!]""")]
    private static partial Regex Word();

    [GeneratedRegex("""^[^"']*\$|\$\{|\{\{""")]
    private static partial Regex Parameter();
}
