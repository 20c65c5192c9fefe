using Microkernel.Driver;
using Microkernel.Drivers.Md.Disks;
using Microkernel.Drivers.Md.Kernel;
using Microkernel.Drivers.Md.Policy;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md;

/// <summary>
/// The record of an array that runs on this node. When the store has gone back in time, it is made again from what md
/// has. Failures are an <see cref="IOException"/>. Only <see cref="Follow"/> is thread-safe.
/// </summary>
internal sealed class HeldRecord(IDriverSession session, string resource, string history)
{
    private readonly RecordStore _store = new(session, resource);
    private string _history = history;
    private string? _announced;

    /// <summary>The record as it was last read or written; null before that.</summary>
    public ArrayRecord? Last { get; private set; }

    /// <summary>Whether the store has <see cref="Last"/>, as far as this node can know.</summary>
    public bool IsFresh { get; set; }

    /// <summary>Takes the store's history from an operation that is under way.</summary>
    public void Follow(string present) => Volatile.Write(ref _announced, present);

    public async Task<ArrayRecord> ReadAsync(ArraySpec spec, ArrayState state, CancellationToken ct)
    {
        var announced = Interlocked.Exchange(ref _announced, null);
        _history = announced ?? _history;
        if (IsFresh && Last!.History == _history)
        {
            return Last;
        }

        IsFresh = false;
        var stored = await _store.ReadAsync(ct) ?? new ArrayRecord();
        if (stored.History == _history && !(stored.Holder == session.Node && stored.Generation < Last?.Generation))
        {
            Last = stored;
            IsFresh = stored.Holder == session.Node;
            return IsFresh ? stored : throw new IOException("its record is not this node's");
        }

        // Without an operation, the history that this driver knows may be the older one.
        if (announced is null || !session.IsActive)
        {
            throw new IOException("the store was restored or recovered, and the next monitor renews the record");
        }

        return await RenewAsync(stored, spec, state, ct);
    }

    public async Task WriteAsync(ArrayRecord next, CancellationToken ct)
    {
        IsFresh = false;
        await _store.WriteAsync(next, ct);
        Last = next;
        IsFresh = true;
    }

    private async Task<ArrayRecord> RenewAsync(ArrayRecord old, ArraySpec spec, ArrayState state, CancellationToken ct)
    {
        var disks = await DiskFinder.ReadAllAsync(spec.Legs, ct);
        var record = new AdoptionPolicy(resource, spec, disks, ArrayStarter.NewUuid).OfRunning(old, state)
            ?? throw new IOException("its record cannot be renewed while one of its legs does not answer");
        record.Holder = session.Node;
        record.History = _history;
        await WriteAsync(record, ct);
        return record;
    }
}
