using System.Globalization;
using Microkernel.Security.Certificates;

namespace Microkernel.Security.Sealing;

/// <summary>
/// The file of a node's data keys, readable for its owner alone: a line with the version of its form, then a line
/// <c>ID BASE64</c> for each key. Version 1 had the keys alone (docs/compatibility.md).
/// </summary>
public static class DataKeyFile
{
    private const string Head = "# Microkernel data keys, version ";
    private const uint Version = 2;

    /// <summary>Reads the keys; empty where there is no file.</summary>
    /// <exception cref="IOException">It cannot be read, is damaged, or others may read it.</exception>
    public static IReadOnlyList<DataKey> Read(string path)
    {
        if (!File.Exists(path))
        {
            return [];
        }

        const UnixFileMode Others = UnixFileMode.GroupRead | UnixFileMode.GroupWrite |
            UnixFileMode.OtherRead | UnixFileMode.OtherWrite;
        if ((File.GetUnixFileMode(path) & Others) != 0)
        {
            throw new IOException($"{path}: others than its owner may read it: expected mode 0600");
        }

        var lines = File.ReadAllLines(path);
        var heads = lines is [var first, ..] && first.StartsWith(Head, StringComparison.Ordinal) ? 1 : 0;
        if (heads > 0 && lines[0] != $"{Head}{Version}")
        {
            throw new IOException(
                $"{path}: a later version of Microkernel wrote it; this one reads versions up to {Version}");
        }

        return [.. lines.Skip(heads).Select((line, index) => Parse(line, $"{path}:{heads + index + 1}"))];
    }

    /// <summary>Replaces the file.</summary>
    public static void Write(string path, IEnumerable<DataKey> keys) => PemFiles.WritePrivate(path, string.Concat(
        keys.Select(key => $"{key.Id.ToString(CultureInfo.InvariantCulture)} {Convert.ToBase64String(key.Bytes)}\n")
            .Prepend($"{Head}{Version}\n")));

    private static DataKey Parse(string line, string place)
    {
        var bytes = new byte[DataKey.Length];
        return line.Split(' ') is [var id, var key] &&
            uint.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var number) &&
            Convert.TryFromBase64String(key, bytes, out var length) && length == DataKey.Length
            ? new DataKey(number, bytes)
            : throw new IOException($"{place}: expected a number and {DataKey.Length} bytes in base64");
    }
}
