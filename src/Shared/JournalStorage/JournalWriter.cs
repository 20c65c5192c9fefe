using Microkernel.Driver.V1;
using Microkernel.Model.History;
using Microsoft.Data.Sqlite;

namespace Microkernel.Journal.Storage;

/// <summary>
/// Writes the files of a journal and keeps them within their bound. Its user calls <see cref="Checkpoint"/>
/// every second: what is older outlasts a loss of power. Calls may come from several threads.
/// </summary>
public sealed class JournalWriter : IDisposable
{
    /// <summary>Today's, and one of the past while records of other nodes are copied.</summary>
    private const int OpenMax = 2;

    private readonly Lock _lock = new();
    private readonly JournalOptions _options;
    private readonly Action<string, string> _rescued;
    private readonly List<(string Path, DayFile File)> _open = [];
    private readonly List<(DateTimeOffset From, string Path)> _files;
    private DateTimeOffset _newest;
    private long _unsavedBytes;

    /// <summary>Makes the folder, for its owner alone: agents print what not everybody should read.</summary>
    /// <param name="options">Where, and how much.</param>
    /// <param name="rescued">Told the path of a file that was damaged, and what became of it.</param>
    public JournalWriter(JournalOptions options, Action<string, string>? rescued = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        (_options, _rescued) = (options, rescued ?? ((_, _) => { }));
        Directory.CreateDirectory(
            options.Directory, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        _files = FileName.In(options.Directory);
        Bytes = BytesNow();
    }

    /// <summary>Gets the bytes that all files took at the last checkpoint.</summary>
    public long Bytes { get; private set; }

    /// <summary>Keeps records; those that it has are passed over.</summary>
    /// <exception cref="SqliteException">The disk takes nothing.</exception>
    public void Append(IEnumerable<JournalRecord> records)
    {
        lock (_lock)
        {
            foreach (var group in records.GroupBy(record => PathFor(Sequence.TimeOf(record.Sequence))))
            {
                if (group.Key is not { } path)
                {
                    continue;
                }

                List<JournalRecord> together = [.. group];
                try
                {
                    Open(path).Add(together);
                }
                catch (SqliteException e) when (CorruptionCheck.Is(e))
                {
                    Rescue(path, e.Message);
                    Open(path).Add(together);
                }
                _unsavedBytes += together.Sum(record => record.CalculateSize());
            }

            if (_unsavedBytes > _options.UnsavedBytesMax)
            {
                Checkpoint();
            }
        }
    }

    /// <summary>
    /// Brings what was appended to the disk itself, and deletes the oldest files when all are too large.
    /// </summary>
    /// <exception cref="SqliteException">The disk takes nothing.</exception>
    public void Checkpoint()
    {
        lock (_lock)
        {
            if (_unsavedBytes == 0)
            {
                return;
            }

            foreach (var (path, file) in _open.ToList())
            {
                try
                {
                    file.Checkpoint();
                }
                catch (SqliteException e) when (CorruptionCheck.Is(e))
                {
                    Rescue(path, e.Message);
                }
            }

            _unsavedBytes = 0;
            if (new FileInfo(_files[^1].Path) is { Exists: true } last && last.Length > _options.FileBytesMax)
            {
                BeginFile();
            }

            MakeRoom();
        }
    }

    /// <summary>Sets a file aside that was found damaged, and saves what can be read of it.</summary>
    public void Rescue(string path, string reason)
    {
        lock (_lock)
        {
            Close(path);
            // Nothing of the log is trusted that the file itself does not have.
            DeleteLog(path);
            var aside = path + FileName.Damaged;
            File.Move(path, aside, overwrite: true);
            var saved = 0;
            try
            {
                using var old = DayFile.Read(aside);
                var file = Open(path);
                foreach (var records in old.Rescue().Chunk(100))
                {
                    file.Add(records);
                    saved += records.Length;
                }
                file.Checkpoint();
            }
            catch (SqliteException e) when (CorruptionCheck.Is(e))
            {
                // Not even its first page can be read.
            }
            _rescued(
                path, $"{reason} It was set aside as {Path.GetFileName(aside)}; {saved} records of it were saved.");
        }
    }

    /// <summary>Closes the files; what was appended is on the disk then.</summary>
    public void Dispose()
    {
        lock (_lock)
        {
            foreach (var (_, file) in _open)
            {
                file.Dispose();
            }

            _open.Clear();
        }
    }

    private DayFile Open(string path)
    {
        if (_open.Find(one => one.Path == path).File is { } known)
        {
            return known;
        }

        if (_open.Count == OpenMax)
        {
            Close(_open.MinBy(one => one.Path, StringComparer.Ordinal).Path);
        }

        var file = DayFile.Write(path);
        _open.Add((path, file));
        return file;
    }

    private void Close(string path)
    {
        _open.Find(one => one.Path == path).File?.Dispose();
        _open.RemoveAll(one => one.Path == path);
    }

    /// <summary>
    /// The file that a record of some time belongs into; null when it would be the first to be deleted.
    /// </summary>
    private string? PathFor(DateTimeOffset time)
    {
        if (time > _newest)
        {
            _newest = time;
        }

        var at = _files.FindLastIndex(file => file.From <= time);
        var midnight = new DateTimeOffset(time.UtcDateTime.Date, TimeSpan.Zero);
        if (at >= 0 && _files[at].From >= midnight)
        {
            return _files[at].Path;
        }

        if (at < 0 && Bytes > _options.BytesMax - 2 * _options.FileBytesMax)
        {
            return null;
        }

        return Insert(at + 1, midnight);
    }

    /// <summary>Has what comes from the next second on go into a new file.</summary>
    private void BeginFile()
    {
        var second = DateTimeOffset.FromUnixTimeSeconds(_newest.ToUnixTimeSeconds() + 1);
        if (second > _files[^1].From)
        {
            Insert(_files.Count, second);
        }
    }

    private string Insert(int at, DateTimeOffset from)
    {
        var path = Path.Combine(_options.Directory, FileName.Of(from));
        _files.Insert(at, (from, path));
        return path;
    }

    private void MakeRoom()
    {
        Bytes = BytesNow();
        if (Bytes <= _options.KeptBytesMax)
        {
            return;
        }

        foreach (var path in Directory.EnumerateFiles(_options.Directory, "*" + FileName.Damaged))
        {
            File.Delete(path);
        }

        for (Bytes = BytesNow(); Bytes > _options.KeptBytesMax && _files.Count > 1; Bytes = BytesNow())
        {
            var path = _files[0].Path;
            Close(path);
            File.Delete(path);
            DeleteLog(path);
            _files.RemoveAt(0);
        }
    }

    private static void DeleteLog(string path)
    {
        foreach (var part in (string[])["-wal", "-shm"])
        {
            File.Delete(path + part);
        }
    }

    private long BytesNow() => new DirectoryInfo(_options.Directory).EnumerateFiles().Sum(file => file.Length);
}
