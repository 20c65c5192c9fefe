using Grpc.Core;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// The records of the resources on this node. They change here first and are written to the store as soon as it accepts
/// them; until then <see cref="FlushAsync"/> retries.
/// </summary>
internal sealed partial class LocalResources : RetryingService
{
    /// <summary>Records in one transaction; fewer than an etcd takes.</summary>
    private const int BatchMax = 64;

    /// <summary>How often the claims are compared again after they have changed; then the leader repeats it.</summary>
    private const int ClaimTriesMax = 10;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    private readonly ClusterTracker _tracker;
    private readonly StateWriter _writer;
    private readonly NodeIdentity _self;
    private readonly TimeProvider _time;
    private readonly ILogger<LocalResources> _logger;
    private readonly Lock _lock = new();
    private readonly Dictionary<string, string> _instanceNames = [];

    // These three by the names that agents know, as the store has them.
    private readonly Dictionary<string, ResourceRecord> _records = [];
    private readonly HashSet<string> _unwritten = [];
    private readonly Dictionary<string, long> _written = [];
    private readonly FifoLock _flush = new();
    private readonly Signal _signal = new();
    private ulong _startSequence;

    public LocalResources(
        ClusterTracker tracker, StateWriter writer, NodeIdentity self, TimeProvider time,
        ILogger<LocalResources> logger)
        : base(time, RetryInterval) =>
        (_tracker, _writer, _self, _time, _logger) = (tracker, writer, self, time, logger);

    /// <summary>A record changed.</summary>
    public event Action? Changed;

    /// <summary>
    /// The name that a resource's agent knows it by; also of a name that it had when an action on it began.
    /// </summary>
    public string InstanceNameOf(string resource)
    {
        var snapshot = _tracker.Current;
        lock (_lock)
        {
            if (snapshot.Renamed.InstanceNameOf(resource) is var instance && instance != resource)
            {
                return _instanceNames[resource] = instance;
            }

            if (_instanceNames.Count > 0 && snapshot.DeclarationOf(resource) is not null)
            {
                _instanceNames.Remove(resource);
            }

            return _instanceNames.GetValueOrDefault(resource, resource);
        }
    }

    /// <summary>What this node last knew of a resource, by this core or an earlier one; null when nothing.</summary>
    public ResourceRecord? Find(string resource)
    {
        resource = InstanceNameOf(resource);
        lock (_lock)
        {
            if (_records.TryGetValue(resource, out var record))
            {
                return record;
            }
        }

        return _tracker.Current.StoredResources.GetValueOrDefault(new ResourceOnNode(_self.Node, resource));
    }

    /// <summary>All that this node last knew, by resource.</summary>
    public IReadOnlyDictionary<string, ResourceRecord> All()
    {
        var (all, snapshot) = (new Dictionary<string, ResourceRecord>(), _tracker.Current);
        foreach (var (at, record) in snapshot.Resources.On(_self.Node))
        {
            all[at.Resource] = record;
        }

        lock (_lock)
        {
            foreach (var (instance, record) in _records)
            {
                if (!snapshot.Renamed.IsLeftOver(instance))
                {
                    all[snapshot.Renamed.NameOf(instance)] = record;
                }
            }
        }

        return all;
    }

    /// <summary>Some of the records that this core has made.</summary>
    public List<(string Resource, ResourceRecord Record)> Own(Func<ResourceRecord, bool> isWanted)
    {
        var renamed = _tracker.Current.Renamed;
        lock (_lock)
        {
            return [.. _records.Where(pair => isWanted(pair.Value) && !renamed.IsLeftOver(pair.Key))
                .Select(pair => (renamed.NameOf(pair.Key), pair.Value))];
        }
    }

    /// <summary>
    /// All resources that may be active here, the last started first. Those of an earlier boot ended with it.
    /// </summary>
    public IReadOnlyList<(string Resource, ResourceRecord Record)> MaybeActive() =>
    [
        .. All().Where(pair => ActiveState.IsPossible(pair.Value)
            && !StaleRecordFilter.IsOfOtherBoot(pair.Value, _self.BootId))
            .OrderByDescending(pair => pair.Value.StartSequence).Select(pair => (pair.Key, pair.Value)),
    ];

    /// <summary>Whether a resource's record has changed in a way that a plan from a revision did not see.</summary>
    public bool HasChangedSince(string resource, long revision)
    {
        resource = InstanceNameOf(resource);
        lock (_lock)
        {
            return _unwritten.Contains(resource) || _written.GetValueOrDefault(resource) > revision;
        }
    }

    /// <summary>The next number in the order of starts on this node.</summary>
    public ulong NextStartSequence()
    {
        lock (_lock)
        {
            // Those of this node's earlier cores are all there with the first action; later ones are given here.
            if (_startSequence == 0)
            {
                _startSequence = _tracker.Current.Resources.On(_self.Node)
                    .Select(pair => pair.Value.StartSequence).DefaultIfEmpty().Max();
            }

            return ++_startSequence;
        }
    }

    /// <summary>Takes in what was seen, and has it written.</summary>
    public void Set(string resource, ResourceRecord record)
    {
        SetUnflushed(resource, record);
        FlushSoon();
    }

    /// <summary>Has all records written that wait, as soon as the store takes them.</summary>
    public void FlushSoon() => _signal.Set();

    /// <summary>Takes in what was seen; the caller flushes it.</summary>
    public void SetUnflushed(string resource, ResourceRecord record)
    {
        Sign(record);
        resource = InstanceNameOf(resource);
        lock (_lock)
        {
            _records[resource] = record;
            _unwritten.Add(resource);
        }
        Changed?.Invoke();
    }

    /// <summary>
    /// Records that an action of the leader begins, in a transaction that compares the claims. No such action begins
    /// in any other way.
    /// </summary>
    /// <returns>Why it must not begin; null where it is recorded.</returns>
    /// <exception cref="RpcException">The store does not take it: whether it was written is then not known.</exception>
    public async Task<Status?> BeginAsync(ExecuteRequest action, ResourceRecord record)
    {
        Sign(record);
        Etcdserverpb.Compare[] stillWanted =
        [
            StateWriter.AtRevision(StateKeys.Leader, action.LeaderRevision),
            StateWriter.NotAfter(StateKeys.Rename(InstanceNames.ResourceOf(action.Resource)), action.Revision),
        ];
        var revision = await FlushAsync(action.Resource, CancellationToken.None);
        for (var attempt = 0; attempt < ClaimTriesMax; attempt++)
        {
            var snapshot = await _tracker.WaitForAsync(revision, CancellationToken.None);
            var check = new ClaimCheck(snapshot, _self.Node, action);
            var refusal = check.Judge() ?? check.AgainstDefinition(record);
            if (refusal is null && await TrySetAsync(action.Resource, record, [.. stillWanted, .. check.Conditions]))
            {
                return null;
            }

            // The first snapshot may have been behind.
            if (refusal is not null && attempt > 0)
            {
                return new Status(StatusCode.FailedPrecondition, refusal.Reason);
            }
            if (await _writer.TryAsync(stillWanted, [], CancellationToken.None) is not { } newest)
            {
                return new Status(StatusCode.Aborted, "the leader or the name has changed since it was planned");
            }
            revision = newest;
        }
        return new Status(StatusCode.Unavailable, "its claims or the configuration keep changing");
    }

    private async Task<bool> TrySetAsync(string resource, ResourceRecord record, Etcdserverpb.Compare[] conditions)
    {
        resource = InstanceNameOf(resource);
        await _flush.WaitAsync();
        try
        {
            var revision = await _writer.TryAsync(
                conditions,
                [StateWriter.Put(StateKeys.Resource(_self.Node, resource), record)], CancellationToken.None);
            if (revision is null)
            {
                return false;
            }

            lock (_lock)
            {
                _records[resource] = record;
                _unwritten.Remove(resource);
                _written[resource] = revision.Value;
            }

            Changed?.Invoke();
            return true;
        }
        finally
        {
            _flush.Release();
        }
    }

    private void Sign(ResourceRecord record)
    {
        record.Incarnation = _self.Incarnation;
        if (record.Pending != PendingOrder.Unspecified || record.ExpectedFrom.Length > 0 ||
            record.State is RecordedState.Started or RecordedState.Failed or RecordedState.StopFailed)
        {
            record.BootId = _self.BootId;
        }
        else if (record is { State: RecordedState.Stopped, Kept: KeptClaim.Unspecified })
        {
            record.BootId = "";
        }
    }

    /// <summary>
    /// Writes a resource's record to the store, with others that wait; answers the revision from which on others see
    /// it.
    /// </summary>
    /// <exception cref="RpcException">The store does not take it now; it will be tried again.</exception>
    public Task<long> FlushAsync(string resource, CancellationToken ct) => WriteAsync(InstanceNameOf(resource), ct);

    private async Task<long> WriteAsync(string resource, CancellationToken ct)
    {
        // One at a time: an older record must never be written after a newer one.
        await _flush.WaitAsync(ct);
        try
        {
            List<(string Resource, ResourceRecord Record)> batch;
            lock (_lock)
            {
                if (!_unwritten.Contains(resource))
                {
                    return _written.GetValueOrDefault(resource);
                }

                batch = Batching.Of(
                    _unwritten.Where(other => other != resource).Prepend(resource)
                        .Select(name => (name, _records[name])),
                    BatchMax, one => one.Item2).First();
            }
            var revision = await _writer.TryAsync(
                [], batch.Select(one => StateWriter.Put(StateKeys.Resource(_self.Node, one.Resource), one.Record)), ct)
                ?? throw new InvalidOperationException("a transaction without a condition was refused");
            lock (_lock)
            {
                foreach (var (name, record) in batch)
                {
                    _written[name] = revision;
                    if (_records[name] == record)
                    {
                        _unwritten.Remove(name);
                    }
                }
            }

            return revision;
        }
        finally
        {
            _flush.Release();
        }
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        var resources = Unwritten();
        foreach (var resource in resources)
        {
            await WriteAsync(resource, ct);
        }

        if (resources.Length == 0)
        {
            await _signal.WaitAsync(Timeout.InfiniteTimeSpan, _time, ct);
        }
    }

    protected override void Report(Exception failure) => LogUnwritten(_logger, Unwritten().Length, failure.Message);

    private string[] Unwritten()
    {
        lock (_lock)
        {
            return [.. _unwritten];
        }
    }
}
