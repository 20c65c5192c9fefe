using Microkernel.Import.Sources;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Microkernel.Import.HostNetworks;

/// <summary>Reads the YAML of netplan: mappings are elements, values attributes, lists of values have commas.</summary>
internal static class NetplanReader
{
    private const int DepthMax = 32;

    /// <exception cref="DamagedSourceException">It is no YAML, or not what netplan takes.</exception>
    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file)
    {
        var parser = new Parser(new StringReader(SourceText.Decode(content)));
        var root = new SourceElement(file.Name, 1, 1, SourceStyle.Braces) { IsHandled = true, Shown = file.Name };
        try
        {
            parser.Consume<StreamStart>();
            while (parser.TryConsume<DocumentStart>(out _))
            {
                ReadMapping(parser, root, 0);
                parser.Consume<DocumentEnd>();
            }
        }
        catch (YamlException e)
        {
            throw new DamagedSourceException(
                $"Not what netplan takes: {e.Message}", (int)e.Start.Line, (int)e.Start.Column);
        }

        return root;
    }

    private static void ReadMapping(Parser parser, SourceElement owner, int depth)
    {
        var start = parser.Consume<MappingStart>();
        if (depth > DepthMax)
        {
            throw new DamagedSourceException($"Nested more than {DepthMax} deep", (int)start.Start.Line,
                (int)start.Start.Column);
        }

        while (!parser.TryConsume<MappingEnd>(out _))
        {
            var key = parser.Consume<Scalar>();
            var (line, column) = ((int)key.Start.Line, (int)key.Start.Column);
            if (parser.Accept<MappingStart>(out _))
            {
                var child = new SourceElement(key.Value, line, column, SourceStyle.Braces);
                owner.Add(child);
                ReadMapping(parser, child, depth + 1);
                continue;
            }

            owner.Add(new SourceAttribute(owner, key.Value, ReadValue(parser, owner, key.Value, depth), line, column));
        }
    }

    private static string ReadValue(Parser parser, SourceElement owner, string key, int depth)
    {
        if (parser.TryConsume<Scalar>(out var scalar))
        {
            return scalar.Value;
        }

        parser.Consume<SequenceStart>();
        var values = new List<string>();
        while (!parser.TryConsume<SequenceEnd>(out var end))
        {
            if (parser.TryConsume<Scalar>(out var item))
            {
                values.Add(item.Value);
                continue;
            }

            var child = new SourceElement(key, (int)parser.Current!.Start.Line, (int)parser.Current.Start.Column,
                SourceStyle.Braces);
            owner.Add(child);
            ReadMapping(parser, child, depth + 1);
        }

        return string.Join(',', values);
    }
}
