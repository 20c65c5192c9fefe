using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;

namespace Microkernel.Backups;

/// <summary>The file that describes the subject of a backup, as the manifest of its resource. Pure.</summary>
internal static class BackupManifest
{
    public static string NameOf(DateTimeOffset time) =>
        time.UtcDateTime.ToString(StoredBackup.TimeForm, CultureInfo.InvariantCulture);

    public static string Write(
        BackupSubject subject, DateTimeOffset time, Consistency consistency, JsonObject annotations)
    {
        var labels = new JsonObject
        {
            ["backup-time"] = NameOf(time),
            ["backup-frozen"] = consistency == Consistency.Frozen ? "true" : "false",
            ["backup-stopped"] = consistency == Consistency.Stopped ? "true" : "false",
        };
        var manifest = new JsonObject
        {
            ["kind"] = "Resource",
            ["metadata"] =
                new JsonObject { ["name"] = subject.Name, ["labels"] = labels, ["annotations"] = annotations },
            ["spec"] = new JsonObject
            {
                ["agent"] = subject.Agent,
                ["parameters"] = new JsonObject(subject.Parameters.Where(one => one.Value.Length > 0)
                    .Select(one => KeyValuePair.Create(one.Key, (JsonNode?)one.Value))),
            },
        };
        return $"{manifest}\n";
    }

    /// <summary>Returns a backup without what only its place can tell.</summary>
    public static GuestBackup Read(string text)
    {
        using var document = JsonDocument.Parse(text);
        var metadata = document.RootElement.GetProperty("metadata");
        var labels = metadata.GetProperty("labels");
        var parameters = document.RootElement.GetProperty("spec").GetProperty("parameters").EnumerateObject();
        return new GuestBackup
        {
            Guest = $"{metadata.GetProperty("name")}",
            Time = Timestamp.FromDateTimeOffset(DateTimeOffset.ParseExact(
                $"{labels.GetProperty("backup-time")}", StoredBackup.TimeForm, null, DateTimeStyles.AssumeUniversal)),
            Frozen = $"{labels.GetProperty("backup-frozen")}" == "true",
            Stopped = labels.TryGetProperty("backup-stopped", out var stopped) && $"{stopped}" == "true",
            Parameters = { parameters.ToDictionary(one => one.Name, one => $"{one.Value}") },
        };
    }
}
