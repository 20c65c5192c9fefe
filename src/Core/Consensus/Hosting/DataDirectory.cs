using System.Security.Cryptography;
using System.Text;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Consensus.Storage;
using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Hosting;

/// <summary>
/// A member's data directory: <c>identity</c>, <c>lock</c>, <c>wal/</c> and <c>snapshots/</c>. It belongs to one member
/// of one cluster for ever, and to one process at a time.
/// </summary>
internal sealed class DataDirectory : IDisposable
{
    /// <summary>EWOULDBLOCK, by which .NET says that another process has locked a file.</summary>
    private const int WouldBlock = 11;

    // What is in the directory, and how: docs/compatibility.md.
    private const uint Format = 1;
    private readonly FileStream _lock;

    private readonly IFileSystem _files;

    private DataDirectory(IFileSystem files, string path, FileStream @lock, Identity identity, bool isNew)
    {
        _files = files;
        Path = path;
        _lock = @lock;
        Identity = identity;
        IsNew = isNew;
    }

    public string Path { get; }

    public string LogPath => System.IO.Path.Combine(Path, DataNames.Log);

    public string SnapshotPath => System.IO.Path.Combine(Path, DataNames.Snapshots);

    public Identity Identity { get; }

    public DroppedHistory Dropped => new(_files, Path);

    /// <summary>The directory has no identity yet.</summary>
    public bool IsNew { get; private set; }

    /// <summary>Opens a data directory, or makes it.</summary>
    /// <exception cref="IOException">Another process uses it, or it belongs to another member or cluster.</exception>
    public static DataDirectory Open(IFileSystem files, RaftMemberOptions options, TimeProvider time)
    {
        files.CreateDirectory(options.DataDirectory);
        var @lock = Lock(options.DataDirectory);
        try
        {
            var found = files.ListFiles(options.DataDirectory);
            if (found.Contains(DataNames.Refusal))
            {
                var reason = File.ReadAllText(System.IO.Path.Combine(options.DataDirectory, DataNames.Refusal));
                throw new IOException($"{options.DataDirectory}: {reason}");
            }

            var path = System.IO.Path.Combine(options.DataDirectory, DataNames.Identity);
            var isNew = !found.Contains(DataNames.Identity);
            var identity = isNew ? Draw(options, time) : Read(files, path);
            if (identity.ClusterId != options.ClusterId || identity.MemberId != options.Id)
            {
                throw new IOException(
                    $"{options.DataDirectory} belongs to member {identity.MemberId} of cluster '{identity.ClusterId}', "
                    + $"not to member {options.Id} of cluster '{options.ClusterId}'.");
            }

            return new DataDirectory(files, options.DataDirectory, @lock, identity, isNew);
        }
        catch
        {
            @lock.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Gives a new directory its identity; the last step of making it, so that an identity without a log means that
    /// the log was lost.
    /// </summary>
    public void Seal()
    {
        var body = Identity.ToByteArray();
        var path = System.IO.Path.Combine(Path, DataNames.Identity);
        using (var file = _files.Create(path + ".tmp"))
        {
            file.Write(0, [.. BitConverter.GetBytes(Checksum.Compute(body)), .. body]);
            file.Sync();
        }

        _files.Rename(path + ".tmp", path);
        _files.SyncDirectory(Path);
        IsNew = false;
    }

    /// <summary>
    /// Has no member start on the directory again. Who found out that it lacks something may not know it any more the
    /// next time.
    /// </summary>
    public void Refuse(string reason)
    {
        using (var file = _files.Create(System.IO.Path.Combine(Path, DataNames.Refusal)))
        {
            file.Write(0, Encoding.UTF8.GetBytes(reason));
            file.Sync();
        }

        _files.SyncDirectory(Path);
    }

    public void Dispose() => _lock.Dispose();

    /// <summary>Reads whose a directory is.</summary>
    /// <exception cref="DamagedStorageException">The identity is damaged or missing.</exception>
    public static Identity ReadIdentity(IFileSystem files, string directory)
    {
        var path = System.IO.Path.Combine(directory, DataNames.Identity);
        return files.ListFiles(directory).Contains(DataNames.Identity)
            ? Read(files, path)
            : throw new DamagedStorageException(path, 0, "the identity is missing.");
    }

    /// <summary>Keeps members away while the directory is read; null for a copy that has no lock.</summary>
    /// <exception cref="IOException">A process uses the directory.</exception>
    public static IDisposable? LockIfThere(string directory)
    {
        var path = System.IO.Path.Combine(directory, DataNames.Lock);
        try
        {
            return File.Exists(path) ? new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.None) : null;
        }
        catch (IOException exception) when (exception.HResult == WouldBlock)
        {
            throw new IOException($"{directory} is in use by another process.", exception);
        }
    }

    private static FileStream Lock(string directory)
    {
        var path = System.IO.Path.Combine(directory, DataNames.Lock);
        try
        {
            return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException exception) when (exception.HResult == WouldBlock)
        {
            throw new IOException($"{directory} is in use by another process.", exception);
        }
    }

    private static Identity Draw(RaftMemberOptions options, TimeProvider time) => new()
    {
        ClusterId = options.ClusterId,
        MemberId = options.Id,
        StorageId = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))),
        Created = Timestamp.FromDateTimeOffset(time.GetUtcNow()),
        Format = Format,
    };

    private static Identity Read(IFileSystem files, string path)
    {
        using var file = files.Open(path);
        var bytes = new byte[file.Length];
        var length = file.Read(0, bytes);
        if (length < sizeof(uint)
            || BitConverter.ToUInt32(bytes) != Checksum.Compute(bytes.AsSpan(sizeof(uint))))
        {
            throw new DamagedStorageException(path, 0, "the identity is damaged.");
        }

        var identity = Identity.Parser.ParseFrom(bytes, sizeof(uint), bytes.Length - sizeof(uint));
        return identity.Format <= Format
            ? identity
            : throw new IOException(
                $"{path}: a later version of Microkernel wrote this directory (format {identity.Format}); "
                + $"this one reads formats up to {Format}.");
    }
}
