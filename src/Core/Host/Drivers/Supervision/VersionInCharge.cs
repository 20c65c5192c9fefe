using System.Security.Cryptography;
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
    /// <remarks>An operator who swaps a refused program in overrules the refusal.</remarks>
    public void Remember(DriverProgram acting, DriverProgram? tried) =>
        Write(new(acting.Path, tried, acting == tried ? null : _record?.Refused));

    /// <summary>Records a program that has misjudged resources, and may have replaced the acting file.</summary>
    public void Refuse(DriverProgram program) => Write(new(_record?.Acting ?? "", program, DigestOf(program)));

    private static string DigestOf(DriverProgram program)
    {
        using var content = File.OpenRead(program.Path);
        return Convert.ToHexStringLower(SHA256.HashData(content));
    }

    private void Write(VersionRecord record)
    {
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
        var program = version is null ? DriverProgram.Newest(manifest) : DriverProgram.OfVersion(manifest, version);
        _record = File.Exists(file) ? _record : null;
        return _record?.Refused is { } refused && refused == DigestOf(program)
            ? throw new FileNotFoundException(
                $"{program.Path} has misjudged running resources: install another version, or delete {file} to use it")
            : program;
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

internal sealed record VersionRecord(string Acting, DriverProgram? Tried, string? Refused = null);

[JsonSerializable(typeof(VersionRecord))]
internal sealed partial class VersionRecordJson : JsonSerializerContext;
