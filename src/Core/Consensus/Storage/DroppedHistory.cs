using System.Globalization;
using Google.Protobuf;
using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Storage;

/// <summary>
/// Moves the log and snapshots aside when a recovery has superseded them. A file says how far that has come, so a start
/// that is interrupted at any point is continued by the next.
/// </summary>
/// <param name="files">The file system.</param>
/// <param name="directory">The data directory.</param>
internal sealed class DroppedHistory(IFileSystem files, string directory)
{
    /// <summary>The folder that keeps what was dropped for an epoch.</summary>
    public static string FolderOf(HardState restart) =>
        string.Create(CultureInfo.InvariantCulture, $"{DataNames.Dropped}{restart.Awaited.Recoveries[^1].Id:x16}");

    /// <summary>Has the next start drop all but a hard state.</summary>
    public void Mark(HardState restart)
    {
        using (var file = files.Create(PathOf(DataNames.ToBeDropped + ".tmp")))
        {
            file.Write(0, restart.ToByteArray());
            file.Sync();
        }

        Rename(DataNames.ToBeDropped + ".tmp", DataNames.ToBeDropped);
    }

    /// <summary>Moves the files of some folders away, if they are marked; before they are opened.</summary>
    public void SetAside(params string[] folders)
    {
        if (Read(DataNames.ToBeDropped) is not { } restart)
        {
            return;
        }

        foreach (var folder in folders)
        {
            var (from, to) = (PathOf(folder), Path.Combine(directory, FolderOf(restart), folder));
            files.CreateDirectory(to);
            foreach (var name in files.ListFiles(from))
            {
                files.Rename(Path.Combine(from, name), Path.Combine(to, name));
            }

            files.SyncDirectory(to);
            files.SyncDirectory(from);
        }

        Rename(DataNames.ToBeDropped, DataNames.Emptied);
    }

    /// <summary>
    /// Begins the log that took the place of a dropped one; answers its hard state, or null where none was dropped.
    /// </summary>
    public HardState? Begin(WriteAheadLog log)
    {
        if (Read(DataNames.Emptied) is not { } restart)
        {
            return null;
        }

        log.Append(new LogFrame { HardState = restart });
        files.Delete(PathOf(DataNames.Emptied));
        files.SyncDirectory(directory);
        return restart;
    }

    private string PathOf(string name) => Path.Combine(directory, name);

    private void Rename(string from, string to)
    {
        files.Rename(PathOf(from), PathOf(to));
        files.SyncDirectory(directory);
    }

    private HardState? Read(string name)
    {
        if (!files.ListFiles(directory).Contains(name))
        {
            return null;
        }

        using var file = files.Open(PathOf(name));
        var bytes = new byte[file.Length];
        return HardState.Parser.ParseFrom(bytes, 0, file.Read(0, bytes));
    }
}
