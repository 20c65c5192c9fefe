using System.Text.Json;

namespace Microkernel.Import.Sources;

/// <summary>
/// Reads JSON into a tree with lines: an object is an element named by its key, a plain value an attribute, and each
/// object of a list an element of the list's name.
/// </summary>
internal static class JsonTreeReader
{
    private const int DepthMax = 32;

    /// <exception cref="DamagedSourceException">It is no JSON, or no object.</exception>
    public static SourceElement Read(ReadOnlyMemory<byte> content, string rootName)
    {
        var reader = new Utf8JsonReader(content.Span,
            new JsonReaderOptions { MaxDepth = DepthMax, CommentHandling = JsonCommentHandling.Skip });
        var (line, counted) = (1, 0L);
        var root = new SourceElement(rootName, 1, 1, SourceStyle.Statements) { IsHandled = true, Shown = rootName };
        var open = new Stack<SourceElement?>();
        var keys = new Stack<string>();
        try
        {
            while (reader.Read())
            {
                line += content.Span[(int)counted..(int)reader.TokenStartIndex].Count((byte)'\n');
                counted = reader.TokenStartIndex;
                Take(ref reader, line, root, open, keys);
            }
        }
        catch (JsonException e)
        {
            throw new DamagedSourceException($"Not well-formed JSON: {e.Message}", (int)(e.LineNumber ?? 0) + 1,
                (int)(e.BytePositionInLine ?? 0) + 1);
        }

        return root;
    }

    // Of the stacks each holds one entry for each object or list around; an entry of a list is null.
    private static void Take(
        ref Utf8JsonReader reader, int line, SourceElement root, Stack<SourceElement?> open, Stack<string> keys)
    {
        switch (reader.TokenType)
        {
            case JsonTokenType.StartObject:
                var element = open.Count == 0 ? root : new SourceElement(keys.Peek(), line, 1, SourceStyle.Statements);
                if (open.Count > 0)
                {
                    open.First(o => o is not null)!.Add(element);
                }

                open.Push(element);
                keys.Push(string.Empty);
                break;
            case JsonTokenType.StartArray when open.Count == 0:
                throw new DamagedSourceException("Expected an object", line, 1);
            case JsonTokenType.StartArray:
                open.Push(null);
                keys.Push(keys.Peek());
                break;
            case JsonTokenType.EndObject or JsonTokenType.EndArray:
                open.Pop();
                keys.Pop();
                break;
            case JsonTokenType.PropertyName:
                keys.Pop();
                keys.Push(reader.GetString()!);
                break;
            default:
                var owner = open.FirstOrDefault(o => o is not null)
                    ?? throw new DamagedSourceException("Expected an object", line, 1);
                var value = reader.TokenType switch
                {
                    JsonTokenType.String => reader.GetString()!,
                    JsonTokenType.Null => string.Empty,
                    _ => System.Text.Encoding.UTF8.GetString(reader.ValueSpan).ToLowerInvariant(),
                };
                owner.Add(new SourceAttribute(owner, keys.Peek(), value, line, 1));
                break;
        }
    }
}
