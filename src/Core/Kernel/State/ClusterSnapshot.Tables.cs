using System.Collections.Immutable;
using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.State;

// The rows of the tables, and how a change of the store makes the next snapshot.
internal sealed partial record ClusterSnapshot
{
    private static readonly ArbiterState NoArbiter = new();

    private readonly Table[] _tables;

    /// <summary>The rows of each table, by its slot. Snapshots share the array, so a change copies it.</summary>
    private object?[] _slots = [];

    /// <summary>Creates an empty snapshot of the kernel's tables and of those that other projects declare.</summary>
    public ClusterSnapshot(params IEnumerable<Table> others)
    {
        DeclaredTables = [.. Tables.All, .. others];
        _tables = [.. DeclaredTables.Where(table => table.IsInSnapshot)];
    }

    /// <summary>All tables, including those whose rows it does not hold.</summary>
    public IReadOnlyList<Table> DeclaredTables { get; }

    public Rows<AttributeOfNode, AttributeRecord> Attributes
    {
        get => RowsOf(Tables.Attributes);
        init => Set(Tables.Attributes, value);
    }

    public Rows<string, NodeReport> Reports { get => RowsOf(Tables.Reports); init => Set(Tables.Reports, value); }

    public Rows<string, MemberRecord> Members { get => RowsOf(Tables.Members); init => Set(Tables.Members, value); }

    public Rows<string, MoveRecord> Moves { get => RowsOf(Tables.Moves); init => Set(Tables.Moves, value); }

    public Rows<string, RestartRecord> Restarts { get => RowsOf(Tables.Restarts); init => Set(Tables.Restarts, value); }

    public Rows<ResourceOnNode, CleanupRecord> Cleanups => RowsOf(Tables.Cleanups);

    public Rows<string, V1.FileSpec> EarlierFiles => RowsOf(Tables.EarlierFiles);

    public Rows<string, ResourceRecord> EarlierDefinitions => RowsOf(Tables.EarlierDefinitions);

    public Rows<string, V1.AgentTraitsInfo> AgentTraits
    {
        get => RowsOf(Tables.AgentTraits);
        init => Set(Tables.AgentTraits, value);
    }

    public Rows<ResourceOnNode, ReservationRecord> Reservations => RowsOf(Tables.Reservations);

    public Rows<string, ObstaclesRecord> Obstacles
    {
        get => RowsOf(Tables.Obstacles);
        init => Set(Tables.Obstacles, value);
    }

    public Rows<string, FenceRequestRecord> FenceRequests
    {
        get => RowsOf(Tables.FenceRequests);
        init => Set(Tables.FenceRequests, value);
    }

    public Rows<string, FenceResultRecord> FenceResults
    {
        get => RowsOf(Tables.FenceResults);
        init => Set(Tables.FenceResults, value);
    }

    public Rows<string, DeviceCheckRecord> DeviceChecks => RowsOf(Tables.DeviceChecks);

    public Rows<string, FenceTargetRecord> FenceTargets => RowsOf(Tables.FenceTargets);

    public Rows<string, FencingWorkedRecord> FencingWorked => RowsOf(Tables.FencingWorked);

    public StandInsRecord? StandIns => RowOf(Tables.StandIns).Record;

    public Rows<string, FenceAgentRecord> FenceAgents
    {
        get => RowsOf(Tables.FenceAgents);
        init => Set(Tables.FenceAgents, value);
    }

    public Rows<string, ShotRecord> InFlightFencings => RowsOf(Tables.InFlightFencings);

    public Rows<string, GroupRecord> Groups { get => RowsOf(Tables.Groups); init => Set(Tables.Groups, value); }

    public LeaderRecord? Leader
    {
        get => RowOf(Tables.Leader).Record;
        init => Set(Tables.Leader, RowOf(Tables.Leader) with { Record = value });
    }

    public HeartbeatKeyRecord? HeartbeatKey
    {
        get => RowOf(Tables.HeartbeatKey).Record;
        init => Set(Tables.HeartbeatKey, RowOf(Tables.HeartbeatKey) with { Record = value });
    }

    public FormationRecord? Formation
    {
        get => RowOf(Tables.Formation).Record;
        init => Set(Tables.Formation, RowOf(Tables.Formation) with { Record = value });
    }

    /// <summary>Revision of the leader's key, which each write of the leader compares.</summary>
    public long LeaderRevision => RowOf(Tables.Leader).Revision;

    public ImmutableDictionary<string, Row<RemovalRecord>> Removals => RowsOf(Tables.Removals).WithRevisions;

    public ImmutableDictionary<ResourceOnNode, long> Refreshes => RowsOf(Tables.Refreshes).Revisions;

    public long ObjectsGuardRevision => RowOf(Tables.ObjectsGuard).Revision;

    public ArbiterState Arbiter => RowOf(Tables.Arbiter).Record ?? NoArbiter;

    public long ArbiterRevision => RowOf(Tables.Arbiter).Revision;

    /// <summary>The highest number that a removed node had; 0 when none was removed.</summary>
    public uint HighestRemovedId => RowOf(Tables.HighestRemovedId).Record?.Value ?? 0;

    /// <summary>Names the history, and the revision at which it began; empty and 0 for the first.</summary>
    public (string Id, long Revision) History => (RowOf(Tables.History).Record ?? "", RowOf(Tables.History).Revision);

    public Rows<TKey, TRecord> RowsOf<TKey, TRecord>(Table<TKey, TRecord> table)
        where TKey : notnull
        where TRecord : class, IMessage<TRecord> => (Rows<TKey, TRecord>?)Get(table) ?? Rows<TKey, TRecord>.Empty;

    public Row<TRecord?> RowOf<TRecord>(SingleRow<TRecord> table)
        where TRecord : class => Get(table) is Row<TRecord?> row ? row : default;

    public ClusterSnapshot With<TKey, TRecord>(Table<TKey, TRecord> table, Rows<TKey, TRecord> rows)
        where TKey : notnull
        where TRecord : class, IMessage<TRecord> => this with { _slots = SlotsWith(table, rows) };

    public ClusterSnapshot With<TRecord>(SingleRow<TRecord> table, TRecord? record, long revision = 0)
        where TRecord : class => this with { _slots = SlotsWith(table, new Row<TRecord?>(record, revision)) };

    /// <summary>The snapshot as a transaction would leave it. Deletions of whole ranges are left out.</summary>
    public ClusterSnapshot With(params IEnumerable<RequestOp> writes)
    {
        var next = this with { Revision = Revision + 1 };
        foreach (var write in writes)
        {
            var key = write.RequestPut?.Key ?? write.RequestDeleteRange.Key;
            next = next.With(key.ToStringUtf8(), write.RequestPut?.Value, next.Revision);
        }

        return next;
    }

    /// <summary>The snapshot after a key was put or deleted (null); the same if it does not hold that key.</summary>
    public ClusterSnapshot With(string key, ByteString? value, long revision)
    {
        foreach (var table in _tables)
        {
            if (table.Contains(key))
            {
                return table.Apply(this, key, value, revision);
            }
        }

        return this;
    }

    /// <summary>Whether the kernel's tables are as in an earlier snapshot, except the resource records.</summary>
    public bool DiffersOnlyInRecordsFrom(ClusterSnapshot earlier) =>
        Objects == earlier.Objects && Deletions == earlier.Deletions
        && Tables.All.All(table => ReferenceEquals(Get(table), earlier.Get(table)));

    public static ClusterSnapshot WithResource(ClusterSnapshot before, ResourceOnNode at, Row<ByteString?> row)
    {
        var all = before.StoredResources;
        return before with { StoredResources = row.Record is null ? all.Remove(at) : all.SetItem(at, row.Record) };
    }

    public static ClusterSnapshot WithNotRunning(ClusterSnapshot before, string node, Row<ByteString?> row) =>
        before with { StoredResources = before.StoredResources.SetRow(node, new(row.Record ?? ByteString.Empty)) };

    public static ClusterSnapshot WithObject(ClusterSnapshot before, string key, Row<ByteString?> row)
    {
        var found = row.Record is null ? null : Tables.Objects.Parse(row.Record);
        // The revision is the store's own; it is not kept in the value.
        found?.Metadata.Revision = row.Revision;
        return before with
        {
            Objects = found is null ? before.Objects.Remove(key) : before.Objects.SetItem(key, found),
            ObjectsRevision = Math.Max(before.ObjectsRevision, row.Revision),
        };
    }

    public static ClusterSnapshot WithDeletion(ClusterSnapshot before, string key, Row<ByteString?> row) =>
        before with
        {
            Deletions = row.Record is null
                ? before.Deletions.Remove(key)
                : before.Deletions.SetItem(key, Tables.Deletions.Parse(row.Record)),
            ObjectsRevision = Math.Max(before.ObjectsRevision, row.Revision),
        };

    private object? Get(Table table) => table.Slot < _slots.Length ? _slots[table.Slot] : null;

    private void Set(Table table, object rows) => _slots = SlotsWith(table, rows);

    private object?[] SlotsWith(Table table, object rows)
    {
        var slots = new object?[Math.Max(_slots.Length, table.Slot + 1)];
        _slots.AsSpan().CopyTo(slots);
        slots[table.Slot] = rows;
        return slots;
    }
}
