using System.Text.Json;
using System.Text.Json.Serialization;

namespace Microkernel.Core.Drivers.Supervision;

/// <summary>Remembers across boots which of a driver's versions acts, so that only a swap replaces it.</summary>
internal sealed class VersionInCharge(string file)
{
    private VersionRecord? _record = Read(file);

    /// <summary>Records the program that acts, and the newest one that is installed.</summary>
    public void Remember(DriverProgram acting, DriverProgram newest)
    {
        var record = new VersionRecord(acting.Path, newest);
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

    /// <summary>The newest program when the driver last acted; if that was not the one, it was passed over.</summary>
    public DriverProgram? LastNewest => _record?.Newest;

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

internal sealed record VersionRecord(string Acting, DriverProgram Newest);

[JsonSerializable(typeof(VersionRecord))]
internal sealed partial class VersionRecordJson : JsonSerializerContext;
