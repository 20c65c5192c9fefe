using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Node.V1;
using static Microkernel.Kernel.State.KeyFormat;

namespace Microkernel.Kernel.State;

/// <summary>What the kernel keeps in the store. Released versions read the same keys and records.</summary>
internal static class Tables
{
    /// <summary>The row of <see cref="Renames"/> that stands for all that were deleted.</summary>
    public const string AnyRename = "*";

    /// <summary>What nodes recorded of resources, by the names that agents know them by.</summary>
    public static readonly Table<ResourceOnNode, ResourceRecord> Resources =
        new("resources/", NodeAndResource, ResourceRecord.Parser) { CustomApply = ClusterSnapshot.WithResource };

    /// <summary>By node. See <see cref="NotRunningRow"/>.</summary>
    public static readonly Table<string, NotRunningRecord> NotRunning =
        new("not-running/", Name, NotRunningRecord.Parser) { CustomApply = ClusterSnapshot.WithNotRunning };

    public static readonly Table<string, V1.Object> Objects =
        new("objects/", StoreKey, V1.Object.Parser) { CustomApply = ClusterSnapshot.WithObject };

    /// <summary>What was deleted and may still be active, by <see cref="DeletionKey"/>.</summary>
    public static readonly Table<string, DeletionRecord> Deletions =
        new("deletions/", StoreKey, DeletionRecord.Parser) { CustomApply = ClusterSnapshot.WithDeletion };

    /// <summary>What drivers report of nodes; what operators declare of them is in the Node objects.</summary>
    public static readonly Table<AttributeOfNode, AttributeRecord> Attributes =
        new("attributes/", NodeAndAttribute, AttributeRecord.Parser);

    public static readonly Table<string, NodeReport> Reports = new("reports/", Name, NodeReport.Parser);

    public static readonly Table<string, MemberRecord> Members = new("members/", Name, MemberRecord.Parser);

    public static readonly Table<string, MoveRecord> Moves = new("moves/", Name, MoveRecord.Parser);

    /// <summary>Requested restarts, by <see cref="RestartKey"/>.</summary>
    public static readonly Table<string, RestartRecord> Restarts = new("restarts/", StoreKey, RestartRecord.Parser);

    public static readonly Table<string, RemovalRecord> Removals = new("removals/", Name, RemovalRecord.Parser);

    public static readonly Table<ResourceOnNode, CleanupRecord> Cleanups =
        new("cleanups/", NodeAndResource, CleanupRecord.Parser);

    /// <summary>By the names that agents know instances by.</summary>
    public static readonly Table<ResourceOnNode, ReservationRecord> Reservations =
        new("reservations/", NodeAndResource, ReservationRecord.Parser);

    /// <summary>By the sidecar that has found them.</summary>
    public static readonly Table<string, ObstaclesRecord> Obstacles = new("obstacles/", Name, ObstaclesRecord.Parser);

    /// <summary>A row's revision says when probes were last requested. An empty name stands for all.</summary>
    public static readonly Table<ResourceOnNode, Empty> Refreshes = new("refreshes/", NodeAndResource, Empty.Parser);

    /// <summary>A row's revision says when that name of a resource last changed its meaning.</summary>
    public static readonly Table<string, Empty> Renames = new("renames/", Name, Empty.Parser);

    /// <summary>Replaced Files that something active was started with, by digest.</summary>
    public static readonly Table<string, V1.FileSpec> EarlierFiles = new("earlier-files/", Name, V1.FileSpec.Parser);

    /// <summary>Replaced definitions that all nodes are being probed for, by "INSTANCE/NODE".</summary>
    public static readonly Table<string, ResourceRecord> EarlierDefinitions =
        new("earlier-definitions/", Name, ResourceRecord.Parser);

    /// <summary>What drivers declare of agents, where the shipped traits differ, by the agent's full name.</summary>
    public static readonly Table<string, V1.AgentTraitsInfo> AgentTraits =
        new("agents/", Name, V1.AgentTraitsInfo.Parser);

    public static readonly Table<string, FenceRequestRecord> FenceRequests =
        new("fencing/requests/", Name, FenceRequestRecord.Parser);

    public static readonly Table<string, FenceResultRecord> FenceResults =
        new("fencing/results/", Name, FenceResultRecord.Parser);

    public static readonly Table<string, DeviceCheckRecord> DeviceChecks =
        new("fencing/devices/", Name, DeviceCheckRecord.Parser);

    public static readonly Table<string, FenceTargetRecord> FenceTargets =
        new("fencing/targets/", Name, FenceTargetRecord.Parser);

    public static readonly Table<string, FencingWorkedRecord> FencingWorked =
        new("fencing/worked/", Name, FencingWorkedRecord.Parser);

    /// <summary>The metadata of fence agents, by name without the class.</summary>
    public static readonly Table<string, FenceAgentRecord> FenceAgents =
        new("fencing/agents/", Name, FenceAgentRecord.Parser);

    public static readonly Table<string, ShotRecord> InFlightFencings = new("fencing/shots/", Name, ShotRecord.Parser);

    public static readonly Table<string, GrantRecord> Grants =
        new("fencing/grants/", Name, GrantRecord.Parser) { IsInSnapshot = false };

    public static readonly Table<string, V1.FencingRecord> FencingHistory =
        new("fencing/history/", Name, V1.FencingRecord.Parser) { IsInSnapshot = false, RowsMax = 200 };

    /// <summary>The process groups of drivers.</summary>
    public static readonly Table<string, GroupRecord> Groups = new("groups/heads/", Name, GroupRecord.Parser);

    public static readonly Table<string, Driver.V1.GroupEvent> GroupEvents =
        new("groups/events/", Name, Driver.V1.GroupEvent.Parser) { IsInSnapshot = false };

    /// <summary>A node failure makes about twenty events.</summary>
    public static readonly Table<string, V1.Event> Events =
        new("events/", Name, V1.Event.Parser) { IsInSnapshot = false, RowsMax = 2000 };

    /// <summary>Is written with every change of any object.</summary>
    public static readonly SingleRow<Empty> ObjectsGuard = new("objects-guard", Empty.Parser);

    public static readonly SingleRow<LeaderRecord> Leader = new("leader", LeaderRecord.Parser);

    public static readonly SingleRow<HeartbeatKeyRecord> HeartbeatKey =
        new("heartbeat/keys", HeartbeatKeyRecord.Parser);

    public static readonly SingleRow<FormationRecord> Formation = new("formation", FormationRecord.Parser);

    /// <summary>What two nodes have agreed about their arbiter.</summary>
    public static readonly SingleRow<ArbiterState> Arbiter = new("fencing/arbiter", ArbiterState.Parser);

    public static readonly SingleRow<StandInsRecord> StandIns = new("fencing/stand-ins", StandInsRecord.Parser);

    public static readonly SingleRow<MemberListRecord> MemberList =
        new("member-list", MemberListRecord.Parser) { IsInSnapshot = false };

    public static readonly SingleRow<UInt32Value> HighestRemovedId = new("highest-removed-id", UInt32Value.Parser);

    /// <summary>Names the store's history; absent until the store first went back in time.</summary>
    public static readonly SingleRow<string> History =
        new("history", value => value.ToStringUtf8(), ByteString.CopyFromUtf8);

    /// <summary>A key is looked up in this order, so the tables that change most come first.</summary>
    public static readonly IReadOnlyList<Table> All =
    [
        Resources, NotRunning,
        Objects, Deletions, Attributes, Reports, Members, Moves, Restarts, Removals, Cleanups, Refreshes,
        Renames, EarlierFiles, EarlierDefinitions, AgentTraits, FenceRequests, FenceResults, DeviceChecks, FenceAgents,
        InFlightFencings, Grants, FencingHistory, Groups, GroupEvents, Events, ObjectsGuard, Leader, HeartbeatKey,
        Formation, Arbiter, MemberList, HighestRemovedId, History, FenceTargets, FencingWorked, Reservations, Obstacles,
        StandIns,
    ];

    /// <summary>Has the revision, since the end of one restart must not delete the next.</summary>
    public static string RestartKey(string resource, long revision) => $"{Restarts.Prefix}{resource}/{revision}";

    /// <summary>Sorts as the revision does.</summary>
    public static string DeletionKey(long revision) => $"{Deletions.Prefix}{revision:D20}";
}
