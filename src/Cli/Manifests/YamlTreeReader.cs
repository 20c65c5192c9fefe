using Microkernel.Model.Yaml;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Microkernel.Manifests;

/// <summary>
/// Reads YAML, and JSON as a part of it, into nodes. Only what manifests need: no anchors, aliases, tags or merge keys,
/// so that what is read is what is written, in size as in meaning.
/// </summary>
internal sealed class YamlTreeReader
{
    private readonly Parser _parser;
    private readonly ProblemList _problems;
    private readonly string _text;
    private int _nodes;

    private YamlTreeReader(string text, ProblemList problems)
    {
        _parser = new Parser(new StringReader(text));
        _problems = problems;
        _text = text;
    }

    /// <summary>Reads each document.</summary>
    /// <exception cref="ManifestException">The text is not well-formed, or beyond a bound.</exception>
    public static List<ManifestNode> Read(string text, ProblemList problems)
    {
        if (text.Length > ManifestLimits.LengthMax)
        {
            throw problems.Fatal(
                0, 0, $"The text has {text.Length} characters; at most {ManifestLimits.LengthMax} are read");
        }

        // The scanner takes NUL for the end of the text: what follows would be dropped silently.
        if (YamlMistakes.FindControlCharacter(text) is { } control)
        {
            throw problems.Fatal(control.Line, control.Column, control.Message);
        }

        return new YamlTreeReader(text, problems).ReadDocuments();
    }

    private bool MoveNext()
    {
        try
        {
            return _parser.MoveNext();
        }
        catch (YamlException e)
        {
            var message = e.InnerException?.Message ?? e.Message;
            if (YamlMistakes.Find(_text, (int)e.Start.Line, message) is { } mistake)
            {
                throw _problems.Fatal(mistake.Line, mistake.Column, mistake.Message, mistake.Expected);
            }

            throw _problems.Fatal((int)e.Start.Line, (int)e.Start.Column, $"Not well-formed YAML: {message}");
        }
        catch (Exception e) when (e is InvalidOperationException or ArgumentException or IndexOutOfRangeException)
        {
            // The scanner of YamlDotNet 16.3 lets these out for some broken texts, as for a flow mapping never closed.
            var end = _parser.Current?.End ?? Mark.Empty;
            throw _problems.Fatal((int)end.Line, (int)end.Column, "Not well-formed YAML after this place");
        }
    }

    private List<ManifestNode> ReadDocuments()
    {
        var documents = new List<ManifestNode>();
        while (MoveNext())
        {
            if (_parser.Current is DocumentStart)
            {
                MoveNext();
                documents.Add(ReadNode(1));
            }
        }

        return documents;
    }

    private ManifestNode ReadNode(int depth)
    {
        var current = _parser.Current!;
        var (line, column) = ((int)current.Start.Line, (int)current.Start.Column);
        if (depth > ManifestLimits.DepthMax)
        {
            throw _problems.Fatal(line, column, $"Nested more than {ManifestLimits.DepthMax} deep");
        }

        if (++_nodes > ManifestLimits.NodesMax)
        {
            throw _problems.Fatal(line, column, $"More than {ManifestLimits.NodesMax} values");
        }

        if (current is AnchorAlias or NodeEvent { Anchor.IsEmpty: false })
        {
            throw _problems.Fatal(line, column, "Anchors (&) and aliases (*) are not read", "the value written out");
        }

        if (current is NodeEvent { Tag: { IsEmpty: false, IsNonSpecific: false } tag })
        {
            throw _problems.Fatal(line, column, $"Tags are not read, found {tag}", "quotes where a text is meant");
        }

        return current switch
        {
            Scalar scalar => new ScalarNode(scalar.Value, scalar.Style != ScalarStyle.Plain, line, column),
            SequenceStart => ReadSequence(depth, line, column),
            MappingStart => ReadMapping(depth, line, column),
            _ => throw _problems.Fatal(line, column, $"Unexpected {current.GetType().Name}"),
        };
    }

    private SequenceNode ReadSequence(int depth, int line, int column)
    {
        var items = new List<ManifestNode>();
        while (MoveNext() && _parser.Current is not SequenceEnd)
        {
            items.Add(ReadNode(depth + 1));
        }

        return new SequenceNode(items, line, column);
    }

    private MappingNode ReadMapping(int depth, int line, int column)
    {
        var entries = new List<MappingEntry>();
        var firsts = new Dictionary<string, ScalarNode>(StringComparer.Ordinal);
        while (MoveNext() && _parser.Current is not MappingEnd)
        {
            if (ReadNode(depth + 1) is not ScalarNode key)
            {
                throw _problems.Fatal(line, column, "A key is a list or a mapping", "a name");
            }

            MoveNext();
            var value = ReadNode(depth + 1);
            if (firsts.TryAdd(key.Text, key))
            {
                entries.Add(new MappingEntry(key, value));
            }
            else
            {
                var first = firsts[key.Text];
                _problems.Add(key, string.Empty, key.Text, $"The key is here twice, first on line {first.Line}");
            }
        }

        return new MappingNode(entries, line, column);
    }
}
