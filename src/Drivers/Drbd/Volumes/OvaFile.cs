using System.Formats.Tar;
using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>A tar archive with a guest's description and disks. Its files are read where they lie.</summary>
internal sealed class OvaFile : IDisposable
{
    private const int TextBytesMax = 2 << 20;

    private readonly FileStream _file;
    private readonly List<TarEntry> _entries = [];

    /// <exception cref="ResourceActionException">It is no archive, or is cut short.</exception>
    public OvaFile(string path)
    {
        _file = File.OpenRead(path);
        try
        {
            using var reader = new TarReader(_file, leaveOpen: true);
            while (reader.GetNextEntry() is { } entry)
            {
                var isWhole = entry.DataOffset + entry.Length <= _file.Length;
                _entries.Add(isWhole ? entry : throw new EndOfStreamException());
            }
        }
        catch (Exception e) when (e is IOException or InvalidDataException or FormatException or OverflowException)
        {
            _file.Dispose();
            throw new ResourceActionException($"{path} is no tar archive, or is cut short");
        }
    }

    public static bool Is(string? path) =>
        path?.EndsWith(".ova", StringComparison.OrdinalIgnoreCase) == true && File.Exists(path);

    /// <exception cref="ResourceActionException">It has no such file.</exception>
    public TarEntry Find(string name) => _entries.FindLast(entry => Path.GetFileName(entry.Name) == name)
        ?? throw new ResourceActionException($"{_file.Name} has no file {name}");

    /// <summary>Returns its first file with an ending; null if it has none. macOS adds hidden ones.</summary>
    public string? ReadText(string ending)
    {
        var entry = _entries.Find(one => one.Length <= TextBytesMax && Path.GetFileName(one.Name) is not ['.', ..]
            && one.Name.EndsWith(ending, StringComparison.OrdinalIgnoreCase));
        if (entry is null)
        {
            return null;
        }

        var bytes = new byte[entry.Length];
        _file.Position = entry.DataOffset;
        _file.ReadExactly(bytes);
        using var reader = new StreamReader(new MemoryStream(bytes));
        return reader.ReadToEnd();
    }

    public void Dispose() => _file.Dispose();
}
