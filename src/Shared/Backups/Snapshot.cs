using System.Text.Json;

namespace Microkernel.Backups;

/// <summary>One of restic's snapshots. Each of ours has a single file, and tags of the form NAME=VALUE.</summary>
/// <param name="Id">It changes when somebody changes the tags.</param>
/// <param name="Cluster">What restic calls the host.</param>
/// <param name="Time">In UTC.</param>
/// <param name="File">Name of its file.</param>
/// <param name="Tags">One without a value has an empty one.</param>
public sealed record Snapshot(
    string Id, string Cluster, DateTime Time, string File, IReadOnlyDictionary<string, string> Tags)
{
    /// <summary>Length of its file.</summary>
    public long Bytes { get; init; }

    /// <summary>What it has added to the repository.</summary>
    public long AddedBytes { get; init; }

    /// <summary>Whether restic has made it from another one, so that its file may no longer have that length.</summary>
    public bool IsRewritten { get; init; }

    /// <summary>Returns the value of a tag that is a number; 0 for any other.</summary>
    public int NumberOf(string tag) => int.TryParse(Tags.GetValueOrDefault(tag), out var number) ? number : 0;

    /// <summary>Reads the output of "restic snapshots --json".</summary>
    public static IReadOnlyList<Snapshot> ReadAll(string json)
    {
        using var document = JsonDocument.Parse(json);
        return [.. document.RootElement.EnumerateArray().Where(one => one.TryGetProperty("summary", out _)).Select(Of)];
    }

    /// <summary>Reads the output of "restic find --json" as the real length of each snapshot's file.</summary>
    public static IReadOnlyDictionary<string, long> ReadLengths(string json)
    {
        using var document = JsonDocument.Parse(json);
        return document.RootElement.EnumerateArray().ToDictionary(
            one => $"{one.GetProperty("snapshot")}",
            one => one.GetProperty("matches")[0].TryGetProperty("size", out var size) ? size.GetInt64() : 0);
    }

    /// <summary>Returns a tag that restic takes, whatever its value is.</summary>
    public static string Tag(string name, string value) => $"{name}={Uri.EscapeDataString(value)}";

    private static Snapshot Of(JsonElement json)
    {
        var summary = json.GetProperty("summary");
        var tags = json.GetProperty("tags").EnumerateArray().Select(tag => $"{tag}".Split('=', 2))
            .DistinctBy(words => words[0])
            .ToDictionary(words => words[0], words => Uri.UnescapeDataString(words.ElementAtOrDefault(1) ?? ""));
        return new(
            $"{json.GetProperty("id")}", $"{json.GetProperty("hostname")}",
            json.GetProperty("time").GetDateTimeOffset().UtcDateTime,
            Path.GetFileName($"{json.GetProperty("paths")[0]}"), tags)
        {
            Bytes = summary.GetProperty("total_bytes_processed").GetInt64(),
            AddedBytes = summary.GetProperty("data_added_packed").GetInt64(),
            IsRewritten = json.TryGetProperty("original", out _),
        };
    }
}
