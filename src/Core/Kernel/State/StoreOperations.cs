using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Store;

namespace Microkernel.Kernel.State;

/// <summary>The writes and conditions of a transaction on plain keys, from which tables make theirs.</summary>
internal static class StoreOperations
{
    public static RequestOp Put(string key, ByteString value) =>
        new() { RequestPut = new PutRequest { Key = ByteString.CopyFromUtf8(key), Value = value } };

    public static RequestOp Delete(string key) => DeleteRange(ByteString.CopyFromUtf8(key), ByteString.Empty);

    /// <summary>Deletes the keys from <paramref name="begin"/> up to, but without, <paramref name="end"/>.</summary>
    public static RequestOp DeleteRange(ByteString begin, ByteString end) =>
        new() { RequestDeleteRange = new DeleteRangeRequest { Key = begin, RangeEnd = end } };

    /// <summary>Holds if the key was last changed at a revision; for 0, if it does not exist.</summary>
    public static Compare AtRevision(string key, long revision) => new()
    {
        Key = ByteString.CopyFromUtf8(key),
        Target = Compare.Types.CompareTarget.Mod,
        Result = Compare.Types.CompareResult.Equal,
        ModRevision = revision,
    };

    /// <summary>Holds if the key does not exist, or was not changed after a revision.</summary>
    public static Compare NotAfter(string key, long revision) =>
        new(AtRevision(key, revision + 1)) { Result = Compare.Types.CompareResult.Less };

    /// <summary>Holds if no key with a prefix was changed after a revision.</summary>
    public static Compare NoneAfter(string prefix, long revision) =>
        new(NotAfter(prefix, revision)) { RangeEnd = KeyPrefix.EndOf(ByteString.CopyFromUtf8(prefix)) };
}
