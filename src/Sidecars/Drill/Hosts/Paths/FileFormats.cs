using System.Text.Json;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Paths;

/// <summary>Recognizes damage in files whose content may rightly differ from host to host.</summary>
internal static class FileFormats
{
    private static ReadOnlySpan<byte> SqliteHeader => "SQLite format 3\0"u8;

    /// <summary>Looks at a regular file that is not empty.</summary>
    public static void AddFlaws(HostFact fact, string path)
    {
        var extension = Path.GetExtension(path);
        if (extension is ".db" or ".sqlite" or ".sqlite3" && !IsSqlite(path))
        {
            fact.AddFlaw("sqlite", "is not an SQLite database");
        }
        else if (extension == ".json" && Files.Text(path) is { Length: > 0 } text && !IsJson(text))
        {
            fact.AddFlaw("json", "is not valid JSON");
        }
    }

    private static bool IsSqlite(string path)
    {
        using var file = Files.Open(path);
        Span<byte> head = stackalloc byte[SqliteHeader.Length];
        return head[..file.Read(head)].SequenceEqual(SqliteHeader);
    }

    private static bool IsJson(string text)
    {
        try
        {
            JsonDocument.Parse(text.TrimStart('\uFEFF')).Dispose();
            return true;
        }
        catch (JsonException)
        {
            return false;
        }
    }
}
