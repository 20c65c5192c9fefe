using Microkernel.Cli.Connection;
using Microkernel.Cli.Failures;
using Microkernel.Security.Certificates;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using YamlDotNet.RepresentationModel;

namespace Microkernel.Cli.Contexts;

/// <summary>Changes the file of contexts where it has to change and nowhere else: comments and order stay.</summary>
/// <param name="path">The file, which need not exist.</param>
internal sealed class ContextEditor(string path)
{
    private const string Current = "current", Contexts = "contexts";

    private string _text = File.Exists(path) ? File.ReadAllText(path) : string.Empty;

    /// <summary>Makes a context the one that is used where none is named.</summary>
    public ContextEditor Use(string name)
    {
        if (Find(Root(), Current) is { Value: var old })
        {
            Replace(old.Start.Index, old.End.Index, name);
        }
        else
        {
            _text = $"{Current}: {name}\n{_text}";
        }

        return this;
    }

    /// <summary>Adds a context; files are written as they are given, so they should be absolute.</summary>
    public ContextEditor Add(string name, IEnumerable<string> servers, ClientCredentials credentials)
    {
        (string Key, string? Value)[] fields =
        [
            ("servers", $"[{string.Join(", ", servers.Select(server => $"'{server}'"))}]"),
            ("ca", credentials.Authorities), ("cert", credentials.Certificate), ("key", credentials.Key),
            ("insecure", credentials.Insecure ? "true" : null),
        ];
        var contexts = Find(Root(), Contexts)?.Value as YamlMappingNode;
        CheckBlock(contexts);
        var indent = new string(' ', contexts is null ? 2 : (int)contexts.Children.First().Key.Start.Column - 1);
        var lines = fields.Where(field => field.Value is not null)
            .Select(field => $"{indent}  {field.Key}: {field.Value}\n");
        var block = $"{indent}{name}:\n{string.Concat(lines)}";
        if (contexts is null)
        {
            _text = $"{WithLineEnd(_text)}{Contexts}:\n{block}";
        }
        else
        {
            var first = LineStart(contexts.Children.First().Key.Start.Index);
            Replace(first, first, block);
        }

        return this;
    }

    /// <summary>Forgets a context; where it was the current one, none is.</summary>
    public ContextEditor Remove(string name)
    {
        var (section, value) = Find(Root(), Contexts)!.Value;
        var contexts = (YamlMappingNode)value;
        CheckBlock(contexts);
        var context = contexts.Children.Single(pair => ((YamlScalarNode)pair.Key).Value == name);
        var first = contexts.Children.Count == 1 ? section : context.Key;
        Replace(LineStart(first.Start.Index), EndOf(context.Value), string.Empty);
        if (Find(Root(), Current) is { } current && ((YamlScalarNode)current.Value).Value == name)
        {
            Replace(LineStart(current.Key.Start.Index), EndOf(current.Value), string.Empty);
        }

        return this;
    }

    /// <summary>Writes the file, readable by its owner only, in one step.</summary>
    public void Save() => PemFiles.WritePrivate(path, _text);

    private YamlMappingNode? Root()
    {
        var yaml = new YamlStream();
        yaml.Load(new StringReader(_text));
        return yaml.Documents.Count == 0 ? null : yaml.Documents[0].RootNode as YamlMappingNode;
    }

    private static (YamlNode Key, YamlNode Value)? Find(YamlMappingNode? map, string key) =>
        map?.Children.Where(pair => pair.Key is YamlScalarNode scalar && scalar.Value == key)
            .Select(pair => ((YamlNode, YamlNode)?)(pair.Key, pair.Value)).FirstOrDefault();

    private void CheckBlock(YamlMappingNode? map)
    {
        if (map is { Style: MappingStyle.Flow } or { Children.Count: 0 })
        {
            throw new CommandFailure(
                ExitCodes.Usage, $"{path}: '{Contexts}' is written in braces.",
                "Change it by hand, or give each context a line.");
        }
    }

    private void Replace(long start, long end, string with) =>
        _text = string.Concat(_text.AsSpan(0, (int)start), with, _text.AsSpan((int)end));

    private long LineStart(long index) => index == 0 ? 0 : _text.LastIndexOf('\n', (int)index - 1) + 1;

    /// <summary>Returns where the line after a node begins.</summary>
    private long EndOf(YamlNode node)
    {
        // What is written in blocks ends where the next thing begins; its last text ends on its own line.
        while (node is YamlMappingNode { Style: not MappingStyle.Flow, Children.Count: > 0 }
            or YamlSequenceNode { Style: not SequenceStyle.Flow, Children.Count: > 0 })
        {
            node = node is YamlMappingNode map ? map.Children.Last().Value : ((YamlSequenceNode)node).Children[^1];
        }

        var end = _text.IndexOf('\n', (int)node.End.Index);
        return end < 0 ? _text.Length : end + 1;
    }

    private static string WithLineEnd(string text) => text.Length == 0 || text.EndsWith('\n') ? text : text + "\n";
}
