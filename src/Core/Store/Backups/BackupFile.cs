using System.Security.Cryptography;
using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Store.Mvcc;
using Microkernel.Store.Replication;
using Microkernel.Store.Snapshots;
using Mvccpb;

namespace Microkernel.Store.Backups;

/// <summary>
/// A file with all of the store at one revision, as `mkctl backup` and `etcdctl snapshot save` write it.
/// </summary>
/// <param name="Path">Where it is.</param>
/// <param name="Revision">The store's revision.</param>
/// <param name="Keys">How many keys there are.</param>
/// <param name="Leases">How many leases there are.</param>
/// <param name="Sha256">The checksum over all but itself, in hexadecimal digits.</param>
public sealed record BackupFile(string Path, long Revision, int Keys, int Leases, string Sha256)
{
    /// <summary>Reads a backup to its end and checks every byte of it.</summary>
    /// <param name="path">Where it is.</param>
    /// <returns>What it holds.</returns>
    /// <exception cref="InvalidDataException">It is damaged, cut off, or no backup of the store.</exception>
    /// <exception cref="IOException">It cannot be read.</exception>
    public static BackupFile Check(string path)
    {
        using var file = File.OpenRead(path);
        string sum = CheckSum(file);
        file.Position = 0;
        var contents = SnapshotReader.Read(file, new Lock(), now: 0);
        return new BackupFile(path, contents.Keys.Revision, contents.Keys.LiveKeys, contents.Leases.Count, sum);
    }

    /// <summary>Reads some of its keys.</summary>
    /// <param name="prefixes">How these keys begin.</param>
    /// <exception cref="InvalidDataException">It is damaged.</exception>
    public IReadOnlyList<KeyValue> Read(params string[] prefixes)
    {
        using var file = File.OpenRead(Path);
        var view = SnapshotReader.Read(file, new Lock(), now: 0).Keys.View();
        var found = new List<KeyValue>();
        foreach (var prefix in prefixes.Select(ByteString.CopyFromUtf8))
        {
            for (var cursor = new KeyCursor(
                view.Root, new KeyRange(prefix, KeyPrefix.EndOf(prefix))); cursor.MoveNext();)
            {
                if (cursor.Current.IsLive)
                {
                    found.Add(cursor.Current.Data);
                }
            }
        }

        return found;
    }

    /// <summary>
    /// Returns this backup without its leases and their keys, whose holders may have lost them since, and with some
    /// changes. The result is the same on each member, and the file stays as it is.
    /// </summary>
    /// <param name="changes">What to write.</param>
    public BackupFile ForNewHistory(IReadOnlyList<RequestOp> changes)
    {
        var replica = new StoreReplica();
        using var file = File.OpenRead(Path);
        var contents = SnapshotReader.Read(file, replica.Gate, now: 0);
        replica.Replace(contents);
        lock (replica.Gate)
        {
            foreach (var lease in contents.Leases.All.OrderBy(lease => lease.Id).ToList())
            {
                contents.Writer.DeleteKeysOf(lease);
                contents.Leases.Remove(lease.Id);
            }

            if (contents.Writer.Write(new TxnRequest { Success = { changes } }) is StoreError error)
            {
                throw new InvalidDataException($"{Path} cannot be prepared for a restore: {error}.");
            }
        }

        return this with
        {
            Revision = contents.Keys.Revision,
            Keys = contents.Keys.LiveKeys,
            Leases = 0,
            Changed = replica,
        };
    }

    private StoreReplica? Changed { get; init; }

    /// <summary>Writes what a member's state machine reads.</summary>
    internal void WriteTo(Stream destination)
    {
        if (Changed is not null)
        {
            using var snapshot = StoreSnapshot.Capture(Changed);
            snapshot.WriteTo(destination);
            return;
        }

        // What follows the last record, a filling and the checksum, is not looked at.
        using var file = File.OpenRead(Path);
        file.CopyTo(destination);
    }

    private static string CheckSum(FileStream file)
    {
        long length = file.Length - SHA256.HashSizeInBytes;
        if (length <= 0)
        {
            throw new InvalidDataException($"{file.Name} is no backup of the store: it is too short.");
        }

        using var sha = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var buffer = new byte[1 << 16];
        for (long left = length; left > 0;)
        {
            int read = file.Read(buffer, 0, (int)Math.Min(left, buffer.Length));
            if (read == 0)
            {
                throw new InvalidDataException($"{file.Name} became shorter while it was read.");
            }

            sha.AppendData(buffer, 0, read);
            left -= read;
        }

        Span<byte> expected = stackalloc byte[SHA256.HashSizeInBytes];
        file.ReadExactly(expected);
        var sum = sha.GetHashAndReset();
        if (!expected.SequenceEqual(sum))
        {
            throw new InvalidDataException($"{file.Name} is damaged or cut off: its SHA-256 checksum is wrong.");
        }

        return Convert.ToHexStringLower(sum);
    }
}
