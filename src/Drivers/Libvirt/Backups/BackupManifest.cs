using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Backups;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>The file that describes the guest of a backup, as the manifest of its resource. Pure.</summary>
internal static class BackupManifest
{
    public static string NameOf(DateTimeOffset time) =>
        time.UtcDateTime.ToString(StoredBackup.TimeForm, CultureInfo.InvariantCulture);

    /// <summary>It spells out what the cluster's name gives.</summary>
    public static string Write(GuestSpec spec, DateTimeOffset time, Consistency consistency, JsonObject annotations)
    {
        var given = spec.Parameters;
        var parameters = given.Values.Where(one => one.Key != "user-data" && !given.IsSecret(one.Key)).ToDictionary();
        parameters["volumes"] = string.Join(',', spec.Disks);
        parameters.Remove("added-volumes");
        parameters["instance-id"] = spec.InstanceId;
        parameters["mac-addresses"] = string.Join(',', spec.Bridges.Select((_, card) => spec.MacAddressOf(card)));
        var labels = new JsonObject
        {
            ["backup-time"] = NameOf(time),
            ["backup-frozen"] = consistency == Consistency.Frozen ? "true" : "false",
            ["backup-stopped"] = consistency == Consistency.Stopped ? "true" : "false",
        };
        var manifest = new JsonObject
        {
            ["kind"] = "Resource",
            ["metadata"] = new JsonObject { ["name"] = spec.Name, ["labels"] = labels, ["annotations"] = annotations },
            ["spec"] = new JsonObject
            {
                ["agent"] = LibvirtCatalogue.Domain.Name,
                ["parameters"] = new JsonObject(parameters.Where(one => one.Value.Length > 0)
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
