using System.Security.Cryptography;
using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Commands.Backups;

/// <summary>Saves the store to a file, which gets its name only when it is complete.</summary>
internal static class BackupDownload
{
    /// <summary>Returns the revision of the backup.</summary>
    /// <param name="session">The way to the cluster.</param>
    /// <param name="path">The file.</param>
    /// <param name="finish">Gets the path of the draft, to add to it or check it.</param>
    /// <param name="cancellation">Ends it early.</param>
    public static async Task<long> SaveAsync(
        CommandSession session, string path, Func<string, Task> finish, CancellationToken cancellation)
    {
        var draft = path + ".part";
        try
        {
            long revision;
            using (var writer = new BackupWriter(draft))
            {
                await session.Cluster.ReadAsync(
                    (invoker, options) => new Maintenance.MaintenanceClient(invoker).Snapshot(
                        new SnapshotRequest(), options),
                    writer.Take,
                    cancellation);
                revision = writer.Complete();
            }

            await finish(draft);
            File.Move(draft, path, overwrite: false);
            return revision;
        }
        finally
        {
            File.Delete(draft);
        }
    }

    /// <summary>Answered only when a majority agrees that nothing newer was acknowledged anywhere.</summary>
    public static async Task RequireNewestAsync(CommandSession session, CancellationToken cancellation)
    {
        try
        {
            await session.ReadAsync(
                "Asking for the newest state",
                (invoker, options) => new KV.KVClient(invoker).RangeAsync(
                    new RangeRequest { Key = ByteString.CopyFromUtf8("/"), CountOnly = true }, options),
                cancellation);
        }
        catch (CommandFailure e) when (e.ExitCode == ExitCodes.Unreachable)
        {
            throw new CommandFailure(
                e.ExitCode, e.Message, $"{e.Next} Without a quorum, --stale saves a running node's own copy.".Trim(),
                e.Details);
        }
    }

    /// <summary>Writes what comes and checks that it is whole: it ends with the SHA-256 of all before.</summary>
    private sealed class BackupWriter : IDisposable
    {
        private readonly FileStream _file;
        private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        private byte[] _tail = [];
        private long _revision;
        private ulong _remaining = 1;

        public BackupWriter(string path) => _file = new FileStream(
            path,
            new FileStreamOptions
            {
                Mode = FileMode.Create,
                Access = FileAccess.Write,
                UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
            });

        public void Take(SnapshotResponse response)
        {
            _revision = response.Header.Revision;
            _remaining = response.RemainingBytes;
            _file.Write(response.Blob.Span);

            // The last bytes are the checksum itself: they are held back until more has come.
            byte[] all = [.. _tail, .. response.Blob.Span];
            var checkedBytes = Math.Max(0, all.Length - SHA256.HashSizeInBytes);
            _hash.AppendData(all, 0, checkedBytes);
            _tail = all[checkedBytes..];
        }

        public long Complete()
        {
            if (_remaining != 0 || !_tail.AsSpan().SequenceEqual(_hash.GetHashAndReset()))
            {
                throw new CommandFailure(
                    ExitCodes.Failed, "The backup arrived damaged or incomplete; no file was written.", "Try again.");
            }

            _file.Flush(flushToDisk: true);
            return _revision;
        }

        public void Dispose()
        {
            _file.Dispose();
            _hash.Dispose();
        }
    }
}
