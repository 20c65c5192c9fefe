using System.Text.Json;
using System.Text.Json.Serialization;

namespace Microkernel.Core.Drivers.Supervision;

/// <summary>Remembers across boots which of a driver's versions acts, so that only a swap replaces it.</summary>
internal sealed class VersionInCharge(string file)
{
    private VersionRecord? _record = Read(file);

    /// <summary>The last new program that was found; no further swap to it begins by itself.</summary>
    public DriverProgram? Tried => _record?.Tried;

    /// <summary>Records the program that acts, once no swap is under way.</summary>
    public void Remember(DriverProgram acting, DriverProgram? tried)
    {
        var record = new VersionRecord(acting.Path, tried);
        if (record == _record)
        {
            return;
        }

        // A full disk is reported once, and does not end the supervision.
        _record = record;
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        using (var stream = File.Create(file + ".new"))
        {
            JsonSerializer.Serialize(stream, record, VersionRecordJson.Default.VersionRecord);
            stream.Flush(flushToDisk: true);
        }

        File.Move(file + ".new", file, overwrite: true);
    }

    /// <summary>Returns the program to start when none runs.</summary>
    /// <exception cref="FileNotFoundException">There is none.</exception>
    public DriverProgram ToStart(DriverManifest manifest)
    {
        var version = DriverProgram.Versions(manifest)
            .FirstOrDefault(one => DriverProgram.PathOf(manifest, one) == _record?.Acting);
        return version is null ? DriverProgram.Newest(manifest) : DriverProgram.OfVersion(manifest, version);
    }

    private static VersionRecord? Read(string file)
    {
        try
        {
            return JsonSerializer.Deserialize(File.ReadAllText(file), VersionRecordJson.Default.VersionRecord);
        }
        catch (Exception e) when (e is IOException or JsonException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}

internal sealed record VersionRecord(string Acting, DriverProgram? Tried);

[JsonSerializable(typeof(VersionRecord))]
internal sealed partial class VersionRecordJson : JsonSerializerContext;
