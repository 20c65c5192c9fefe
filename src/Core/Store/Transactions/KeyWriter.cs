using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Store.Leases;
using Microkernel.Store.Mvcc;

namespace Microkernel.Store.Transactions;

/// <summary>
/// Changes keys: each call makes one revision, or none if it changes nothing. Whatever can refuse a request is looked
/// for before its first change, so nothing is ever undone. The caller holds the gate.
/// </summary>
/// <remarks>Members of all versions apply one log: what a request results in must never change.</remarks>
internal sealed class KeyWriter(MvccState keys, LeaseTable leases)
{
    private readonly WriteBatch _batch = new(keys, leases);

    /// <summary>Gets what the last call changed.</summary>
    public IReadOnlyList<KeyVersion> Changes => _batch.Changes;

    /// <summary>Returns the response, or the <see cref="StoreError"/>.</summary>
    public object Write(PutRequest request)
    {
        _batch.Start();
        return (object?)ObstacleTo(request) ?? Committed(Put(request));
    }

    public DeleteRangeResponse Write(DeleteRangeRequest request)
    {
        _batch.Start();
        return Committed(Delete(request));
    }

    /// <summary>Returns the response, or the <see cref="StoreError"/>.</summary>
    public object Write(TxnRequest request)
    {
        _batch.Start();
        var plan = new TransactionPlan(request, keys.Peek(keys.Revision));
        foreach (var step in plan.Steps)
        {
            if (ObstacleTo(step.Request) is { } error)
            {
                return error;
            }
        }

        foreach (var step in plan.Steps)
        {
            Do(step);
        }

        plan.Response.Header.Revision = _batch.Revision;
        return Committed(plan.Response);
    }

    /// <summary>
    /// Deletes the keys of a lease, in the order of keys: that of a set differs from member to member.
    /// </summary>
    public void DeleteKeysOf(LeaseRecord lease)
    {
        _batch.Start();
        foreach (var key in lease.Keys.Order(KeyComparer.Instance).ToList())
        {
            if (keys.Head(key.Span) is { IsLive: true } head)
            {
                _batch.Delete(head);
            }
        }

        _batch.Commit();
    }

    private StoreError? ObstacleTo(RequestOp operation) => operation switch
    {
        { RequestPut: { } put } => ObstacleTo(put),
        { RequestRange: { } range } => RangeReader.Check(range, keys.Revision, keys.CompactRevision),
        _ => null,
    };

    private StoreError? ObstacleTo(PutRequest put)
    {
        if ((put.IgnoreValue || put.IgnoreLease) && keys.Head(put.Key.Span) is not { IsLive: true })
        {
            return StoreError.KeyNotFound;
        }

        return put.Lease != 0 && leases.Find(put.Lease) is null ? StoreError.LeaseNotFound : null;
    }

    private void Do(TransactionStep step)
    {
        if (step.Request.RequestPut is { } put)
        {
            step.Answer.ResponsePut = Put(put);
        }
        else if (step.Request.RequestDeleteRange is { } deletion)
        {
            step.Answer.ResponseDeleteRange = Delete(deletion);
        }
        else if (step.Request.RequestRange is { } range)
        {
            step.Answer.ResponseRange = Read(range);
        }
        else
        {
            step.Answer.ResponseTxn?.Header.Revision = _batch.Revision;
        }
    }

    private PutResponse Put(PutRequest request)
    {
        var kept = request.IgnoreValue || request.IgnoreLease ? keys.Head(request.Key.Span)!.Data : null;
        var before = _batch.Put(
            request.Key,
            request.IgnoreValue ? kept!.Value : request.Value,
            request.IgnoreLease ? kept!.Lease : request.Lease);
        return new PutResponse { Header = Header(), PrevKv = request.PrevKv ? before : null };
    }

    private DeleteRangeResponse Delete(DeleteRangeRequest request)
    {
        // The tree changes in place, so the walk ends before the first deletion.
        List<KeyVersion> found = [];
        var cursor = new KeyCursor(keys.Peek(_batch.Revision).Root, new KeyRange(request.Key, request.RangeEnd));
        while (cursor.MoveNext())
        {
            if (cursor.Current.IsLive)
            {
                found.Add(cursor.Current);
            }
        }

        found.ForEach(_batch.Delete);
        var response = new DeleteRangeResponse { Header = Header(), Deleted = found.Count };
        if (request.PrevKv)
        {
            response.PrevKvs.AddRange(found.Select(version => version.Data));
        }

        return response;
    }

    /// <summary>Sees the steps before it. Its revision was checked, and nothing is compacted under the gate.</summary>
    private RangeResponse Read(RangeRequest request)
    {
        RangeReader.Read(keys.Peek(_batch.Revision), request, _batch.Revision, out var response);
        return response!;
    }

    private ResponseHeader Header() => new() { Revision = _batch.Revision };

    private T Committed<T>(T response)
        where T : IMessage
    {
        _batch.Commit();
        return response;
    }
}
