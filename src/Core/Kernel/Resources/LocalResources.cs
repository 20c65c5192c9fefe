using System.Collections.Immutable;
using Grpc.Core;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// The records of this node's resources, by instance name. The workers change them here first, and they are written to
/// the store in batches as soon as it accepts them. Any thread may read the records.
/// </summary>
internal sealed class LocalResources(ClusterTracker tracker, StateWriter writer, NodeIdentity self) : Controller
{
    /// <summary>How often the claims are compared again after they have changed; then the leader repeats it.</summary>
    private const int ClaimTriesMax = 10;

    private readonly HashSet<string> _unwritten = [];
    private readonly Dictionary<string, long> _revisions = [];
    private readonly RecordLayout _layout = new(self.Node, self.Incarnation);

    /// <summary>An older record must never be written after a newer one.</summary>
    private readonly FifoLock _writing = new();
    private ImmutableDictionary<string, ResourceRecord> _records = ImmutableDictionary<string, ResourceRecord>.Empty;
    private ulong? _startSequence;

    public event Action? Changed;

    /// <summary>The record that this core has made; null for none.</summary>
    public ResourceRecord? OwnRecordOf(string instance) => _records.GetValueOrDefault(instance);

    /// <summary>The last record, by this core or an earlier one; null for none.</summary>
    public ResourceRecord? RecordOf(string instance) =>
        OwnRecordOf(instance) ?? tracker.Current.StoredResources.GetValueOrDefault(KeyOf(instance));

    /// <summary>The same by the declared name.</summary>
    public ResourceRecord? Find(string resource) => RecordOf(tracker.Current.Renamed.InstanceNameOf(resource));

    /// <summary>All that may be active here in this boot, by the declared names, the last started first.</summary>
    public IReadOnlyList<(string Resource, ResourceRecord Record)> MaybeActive()
    {
        var snapshot = tracker.Current;
        var stored = snapshot.StoredResources.NotableOn(self.Node)
            .Select(pair => KeyValuePair.Create(pair.Key.Resource, pair.Value));
        return
        [
            .. from pair in _records.UnionBy(stored, pair => pair.Key)
               where ActiveState.IsPossible(pair.Value) && !StaleRecordFilter.IsOfOtherBoot(pair.Value, self.BootId)
                   && !snapshot.Renamed.IsLeftOver(pair.Key)
               orderby pair.Value.StartSequence descending
               select (snapshot.Renamed.NameOf(pair.Key), pair.Value),
        ];
    }

    /// <summary>Whether a record has changed in a way that a plan from a revision did not see.</summary>
    public bool HasChangedSince(string instance, long revision) =>
        _unwritten.Contains(instance) || _revisions.GetValueOrDefault(instance) > revision;

    /// <summary>The next number in the order of starts on this node, after those of its earlier cores.</summary>
    public ulong NextStartSequence()
    {
        _startSequence ??= tracker.Current.Resources.On(self.Node).Max(pair => (ulong?)pair.Value.StartSequence) ?? 0;
        _startSequence++;
        return _startSequence.Value;
    }

    /// <summary>Takes a worker's record. Unless it is flushed, it waits for the next write.</summary>
    public void Set(string instance, ResourceRecord record, bool flush = true)
    {
        _unwritten.Add(instance);
        Publish(instance, Sign(record));
        if (flush)
        {
            Wake();
        }
    }

    /// <summary>
    /// Records that an action of the leader begins, in a transaction that compares the claims. No such action begins
    /// in any other way.
    /// </summary>
    /// <returns>Why it must not begin; null where it is recorded.</returns>
    /// <exception cref="RpcException">The store does not take it: whether it was written is then not known.</exception>
    public async Task<Status?> BeginAsync(string instance, ExecuteRequest action, ResourceRecord record)
    {
        long? revision = await FlushAsync(instance, CancellationToken.None);
        for (var attempt = 0; attempt < ClaimTriesMax; attempt++)
        {
            var snapshot = await tracker.WaitForAsync(revision.Value, CancellationToken.None);
            var check = new ClaimCheck(snapshot, self.Node, action);
            var refusal = check.Judge() ?? check.AgainstDefinition(record);
            if (refusal is null && await TrySetAsync(instance, Sign(record), IfStillWanted().If(check.Conditions)))
            {
                return null;
            }

            // The first snapshot may have been behind.
            if (refusal is not null && attempt > 0)
            {
                return new Status(StatusCode.FailedPrecondition, refusal.Reason);
            }

            revision = await writer.CommitAsync(IfStillWanted(), CancellationToken.None);
            if (revision is null)
            {
                return new Status(StatusCode.Aborted, "the leader or the name has changed since it was planned");
            }
        }

        return new Status(StatusCode.Unavailable, "its claims or the configuration keep changing");

        Transaction IfStillWanted() => new Transaction().If(Tables.Leader.AtRevision(action.LeaderRevision))
            .If(Tables.Renames.NotAfter(InstanceNames.ResourceOf(action.Resource), action.Revision))
            .If(Tables.Renames.NotAfter(Tables.AnyRename, action.Revision));
    }

    /// <summary>Writes a record, with others that wait. Returns the revision from which it is visible.</summary>
    /// <exception cref="RpcException">The store does not take it now.</exception>
    public async Task<long> FlushAsync(string instance, CancellationToken ct)
    {
        using var turn = await _writing.EnterAsync(ct);
        if (_unwritten.Contains(instance))
        {
            var records = _records;
            var batch = Batching.Of(_unwritten.Prepend(instance).Distinct(), Transaction.BatchMax, one => records[one])
                .First();
            var revision = await writer.CommitAsync(
                new Transaction(_layout.Writes(tracker.Current, batch.Select(one => (one, records[one])))), ct);
            batch.ForEach(one => _revisions[one] = revision!.Value);
            _unwritten.ExceptWith(batch.Where(one => _records[one] == records[one]));
        }

        return _revisions.GetValueOrDefault(instance);
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        foreach (var instance in _unwritten.ToList())
        {
            await FlushAsync(instance, ct);
        }

        return null;
    }

    private async Task<bool> TrySetAsync(string instance, ResourceRecord record, Transaction conditions)
    {
        using var turn = await _writing.EnterAsync(CancellationToken.None);
        var revision = await writer.CommitAsync(conditions.Add(_layout.Claim(instance, record)), default);
        if (revision is not null)
        {
            _revisions[instance] = revision.Value;
            Publish(instance, record);
        }

        return revision is not null;
    }

    private void Publish(string instance, ResourceRecord record)
    {
        _records = _records.SetItem(instance, record);
        Changed?.Invoke();
    }

    private ResourceRecord Sign(ResourceRecord record)
    {
        record.Incarnation = self.Incarnation;
        record.BootId = InstanceState.Of(record).Phase switch
        {
            InstancePhase.Stopped when record.Kept == KeptClaim.Unspecified => "",
            InstancePhase.Stopped or InstancePhase.Unknown => record.BootId,
            _ => self.BootId,
        };
        return record;
    }

    private ResourceOnNode KeyOf(string instance) => new(self.Node, instance);
}
