using Etcdserverpb;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Chooses for each of this node's records between a key of its own and the <see cref="NotRunningRow"/>. A key
/// overrides the row, and is deleted only by the write of a later record that the row holds.
/// </summary>
internal sealed class RecordLayout(string node, string incarnation)
{
    /// <summary>The row is written whole. Records beyond so many get keys, so that writes stay small.</summary>
    private const int RowMax = 2000;

    private readonly Dictionary<string, ResourceRecord> _row = [];

    /// <summary>A write whose answer was lost may have made a key that no snapshot shows yet.</summary>
    private readonly HashSet<string> _mayHaveKey = [];

    public List<RequestOp> Writes(ClusterSnapshot snapshot, IEnumerable<(string, ResourceRecord)> records)
    {
        var writes = new List<RequestOp>();
        var isRowChanged = false;
        foreach (var (instance, record) in records)
        {
            var at = new ResourceOnNode(node, instance);
            _row.Remove(instance);
            if (!NotRunningRow.CanHold(record) || _row.Count >= RowMax)
            {
                _mayHaveKey.Add(instance);
                writes.Add(Tables.Resources.Put(at, record));
                continue;
            }

            _row[instance] = record;
            isRowChanged = true;
            if (_mayHaveKey.Contains(instance) || snapshot.StoredResources.HasOwnKey(at))
            {
                writes.Add(Tables.Resources.Delete(at));
            }
        }

        return isRowChanged ? [.. writes, Tables.NotRunning.Put(node, Row())] : writes;
    }

    /// <summary>The write of a claim. It may be refused, so the row keeps what it has of the instance.</summary>
    public RequestOp Claim(string instance, ResourceRecord record)
    {
        _mayHaveKey.Add(instance);
        return Tables.Resources.Put(new(node, instance), record);
    }

    private NotRunningRecord Row() => new()
    {
        Incarnation = incarnation,
        Instances = { _row.Keys },
        StoppedAs = { _row.Values.Select(record => record.StoppedAs) },
        LookedRevision = { _row.Values.Select(record => record.LookedRevision) },
    };
}
