using System.Collections.Concurrent;
using System.Text;

namespace Microkernel.Driver;

/// <summary>The records of programs, a file each, which all instances of a driver share until the host boots.</summary>
/// <param name="folder">Folder of the files; made when the first is written.</param>
internal sealed class ProgramRecords(string folder)
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    /// <summary>First line of each file: the folder may be on a disk, where it outlives a boot.</summary>
    private readonly string _boot = HostProcess.BootId + "\n";

    /// <summary>By mark, the records that the folder did not take.</summary>
    private readonly ConcurrentDictionary<string, ProgramRecord> _unsaved = new();

    /// <summary>Lists the records of a resource.</summary>
    public List<ProgramRecord> Of(string resource)
    {
        var files = Directory.Exists(folder) ? Directory.GetFiles(folder, $"{StemOf(resource)}.*.run") : [];
        return
        [
            .. _unsaved.Values.Where(record => record.Resource == resource)
                .Concat(files.Select(path => Read(resource, path)).OfType<ProgramRecord>())
                .DistinctBy(record => record.Mark),
        ];
    }

    /// <summary>Writes or replaces a record.</summary>
    /// <returns>Null, or why only this process knows it, as that the file system is full.</returns>
    public string? Save(ProgramRecord record)
    {
        try
        {
            Directory.CreateDirectory(folder, OwnerOnly);
            WholeFile.Write(PathOf(record), _boot + record.Format());
            _unsaved.TryRemove(record.Mark, out _);
            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            _unsaved[record.Mark] = record;
            return e.Message;
        }
    }

    /// <summary>Removes a record, if it is there.</summary>
    public void Remove(ProgramRecord record)
    {
        _unsaved.TryRemove(record.Mark, out _);
        if (File.Exists(PathOf(record)))
        {
            File.Delete(PathOf(record));
        }
    }

    private ProgramRecord? Read(string resource, string path)
    {
        try
        {
            var text = File.ReadAllText(path);
            if (text.StartsWith(_boot, StringComparison.Ordinal))
            {
                return ProgramRecord.Parse(resource, text[_boot.Length..]);
            }

            File.Delete(path);
            return null;
        }
        catch (FileNotFoundException)
        {
            // Another instance has seen the program end.
            return null;
        }
    }

    private string PathOf(ProgramRecord record) => Path.Combine(folder, $"{StemOf(record.Resource)}.{record.Mark}.run");

    /// <summary>A name may be longer than that of a file, and have anything in it: FNV-1a, 64 bits.</summary>
    private static string StemOf(string resource) =>
        $"{Encoding.UTF8.GetBytes(resource).Aggregate(0xcbf29ce484222325, (hash, next) => (hash ^ next) * 0x100000001b3):x16}";
}
