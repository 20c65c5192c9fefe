using System.Globalization;
using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Consensus;
using Microkernel.Kernel.State;
using Microkernel.Security.Certificates;
using Microkernel.Store;

namespace Microkernel.Core.Histories;

/// <summary>
/// Notices a restored etcd whose revision has caught up, as its other clients make it. After each change of the cluster
/// a count rises, first in etcd and then in a file. Only this node writes it, so etcd's is never the lower one.
/// </summary>
internal sealed class EtcdStamp(IKeyValueStore store, string dataDirectory, string node)
{
    private readonly string _file = Path.Combine(dataDirectory, $"{DataNames.EtcdStamp}{node}");
    private readonly ByteString _key = ByteString.CopyFromUtf8($"{Table.Root}stamps/{node}");
    private long _stamped;

    /// <summary>Returns the revision of the last change of the cluster that this node has seen.</summary>
    public Func<long> LastChange { get; set; } = () => 0;

    /// <summary>Compares the counts, and raises them if the cluster has changed.</summary>
    /// <param name="isNewHistory">Whether etcd is known to have gone back, so that its count is taken.</param>
    /// <param name="ct">Ends it early.</param>
    /// <returns>False if etcd is behind.</returns>
    public async Task<bool> TryRaiseAsync(bool isNewHistory, CancellationToken ct)
    {
        var change = LastChange();
        var found = (await store.RangeAsync(new RangeRequest { Key = _key }, ct)).Kvs.FirstOrDefault();
        var count = Parse(found?.Value.ToStringUtf8());
        if (!isNewHistory && File.Exists(_file) && count < Parse(await File.ReadAllTextAsync(_file, ct)))
        {
            return false;
        }

        if (isNewHistory || change != _stamped)
        {
            // A write that has timed out must not lower the count later.
            var next = ByteString.CopyFromUtf8($"{count + 1}");
            var raise = new Transaction(StoreOperations.Put(_key.ToStringUtf8(), next))
                .If(StoreOperations.AtRevision(_key.ToStringUtf8(), found?.ModRevision ?? 0));
            var isRaised = (await store.TxnAsync(raise.ToRequest(), ct)).Succeeded;
            Save(isRaised ? count + 1 : count);
            _stamped = isRaised ? change : _stamped;
        }

        return true;
    }

    private static long Parse(string? text) => long.TryParse(text, CultureInfo.InvariantCulture, out var n) ? n : 0;

    private void Save(long count)
    {
        try
        {
            PemFiles.WritePublic(_file, $"{count}\n");
        }
        catch (IOException)
        {
            // A full disk is reported, and does not stop a core whose state is elsewhere.
        }
    }
}
