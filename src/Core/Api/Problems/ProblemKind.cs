using Microkernel.V1;

namespace Microkernel.Api.Problems;

/// <summary>
/// The catalogue of problems that can need an operator. Status, logs, metrics and alerts name a problem by its code,
/// and the operator's guide has a run-book for each.
/// </summary>
/// <param name="Code">Never changes its meaning.</param>
/// <param name="Severity">How bad it is.</param>
internal sealed record ProblemKind(string Code, Severity Severity)
{
    public static readonly ProblemKind
        QuorumLost = new("MK-QUORUM-LOST", Severity.Critical),
        TwoNodes = new("MK-TWO-NODES", Severity.Critical),
        Certificate = new("MK-CERTIFICATE", Severity.Critical),
        DataDirectory = new("MK-DATA-DIRECTORY", Severity.Critical),
        Store = new("MK-STORE", Severity.Critical),
        StoreFull = new("MK-STORE-FULL", Severity.Critical),
        AttributesFull = new("MK-ATTRIBUTES-FULL", Severity.Warning),
        WaitingForAll = new("MK-WAITING-FOR-ALL", Severity.Critical),
        NodeUnclean = new("MK-NODE-UNCLEAN", Severity.Critical),
        FenceDevice = new("MK-FENCE-DEVICE", Severity.Critical),
        FenceTarget = new("MK-FENCE-TARGET", Severity.Critical),
        DriverMissing = new("MK-DRIVER-MISSING", Severity.Critical),
        DriverUnreachable = new("MK-DRIVER-UNREACHABLE", Severity.Critical),
        ResourceFailed = new("MK-RESOURCE-FAILED", Severity.Critical),
        ResourceDown = new("MK-RESOURCE-DOWN", Severity.Critical),
        InTransition = new("MK-IN-TRANSITION", Severity.Critical),
        ResourceDegraded = new("MK-RESOURCE-DEGRADED", Severity.Warning),
        ResourceUnknown = new("MK-RESOURCE-UNKNOWN", Severity.Warning),
        NodeUnhealthy = new("MK-NODE-UNHEALTHY", Severity.Warning),
        NodeUnknown = new("MK-NODE-UNKNOWN", Severity.Warning),
        Undeclared = new("MK-UNDECLARED", Severity.Warning),
        DriverUnwell = new("MK-DRIVER-UNWELL", Severity.Warning),
        ResourceMultiple = new("MK-RESOURCE-MULTIPLE", Severity.Critical),
        Planner = new("MK-PLANNER", Severity.Critical),
        ActionRefused = new("MK-ACTION-REFUSED", Severity.Critical),
        Internal = new("MK-INTERNAL", Severity.Warning),
        ClaimKept = new("MK-CLAIM-KEPT", Severity.Warning),
        SameService = new("MK-SAME-SERVICE", Severity.Warning),
        SharedIdentity = new("MK-SHARED-IDENTITY", Severity.Critical),
        CannotJoin = new("MK-CANNOT-JOIN", Severity.Critical),
        FenceWithdrawn = new("MK-FENCE-WITHDRAWN", Severity.Warning),
        NodeSuspect = new("MK-NODE-SUSPECT", Severity.Warning),
        LargeFrames = new("MK-LARGE-FRAMES", Severity.Warning),
        NoLeader = new("MK-NO-LEADER", Severity.Warning),
        NodeOffline = new("MK-NODE-OFFLINE", Severity.Warning),
        WitnessLost = new("MK-WITNESS-LOST", Severity.Warning),
        Maintenance = new("MK-MAINTENANCE", Severity.Warning),
        FencingDisabled = new("MK-FENCING-DISABLED", Severity.Warning),
        Arbiter = new("MK-ARBITER", Severity.Warning),
        ArbiterDisk = new("MK-ARBITER-DISK", Severity.Warning),
        NoFencing = new("MK-NO-FENCING", Severity.Warning),
        CoreMissing = new("MK-CORE-MISSING", Severity.Warning),
        FenceDeviceSlow = new("MK-FENCE-DEVICE-SLOW", Severity.Warning),
        ResourceFailures = new("MK-RESOURCE-FAILURES", Severity.Warning),
        RingFault = new("MK-RING-FAULT", Severity.Warning),
        Heartbeat = new("MK-HEARTBEAT", Severity.Warning),
        DiskFull = new("MK-DISK-FULL", Severity.Critical),
        OldCore = new("MK-OLD-CORE", Severity.Critical),
        StartsAtBoot = new("MK-STARTS-AT-BOOT", Severity.Warning),
        Drill = new("MK-DRILL", Severity.Warning),
        DrillWarning = new("MK-DRILL-WARNING", Severity.Warning),
        DrillUnknown = new("MK-DRILL-UNKNOWN", Severity.Warning),
        OldLibraries = new("MK-OLD-LIBRARIES", Severity.Info),
        NodeQuarantined = new("MK-NODE-QUARANTINED", Severity.Warning),
        Backup = new("MK-BACKUP", Severity.Warning),
        Superseded = new("MK-SUPERSEDED", Severity.Warning),
        Clock = new("MK-CLOCK", Severity.Warning),
        Alert = new("MK-ALERT", Severity.Warning),
        File = new("MK-FILE", Severity.Warning),
        FileReplaced = new("MK-FILE-REPLACED", Severity.Info),
        FileDiffers = new("MK-FILE-DIFFERS", Severity.Info),
        FileExpires = new("MK-FILE-EXPIRES", Severity.Warning),
        RestartPending = new("MK-RESTART-PENDING", Severity.Info),
        NearMiss = new("MK-NEAR-MISS", Severity.Info),
        KeyRotation = new("MK-KEY-ROTATION", Severity.Info),
        NodeLeft = new("MK-NODE-LEFT", Severity.Info);

    /// <summary>Every kind that a status can tell.</summary>
    public static IReadOnlyList<ProblemKind> All { get; } =
    [
        QuorumLost, Store, WaitingForAll, NodeUnclean, FenceDevice, DriverMissing, DriverUnreachable, ResourceFailed,
        ResourceDown, ResourceMultiple, SharedIdentity, NoLeader, NodeOffline, WitnessLost, Maintenance,
        FencingDisabled, NoFencing, CoreMissing, FenceDeviceSlow, ResourceFailures, RingFault, Heartbeat, DiskFull,
        Drill, DrillWarning, DrillUnknown, NodeQuarantined,
        Clock, KeyRotation, NodeLeft, FenceTarget, TwoNodes, Certificate, DataDirectory, StartsAtBoot,
        Alert, StoreFull, AttributesFull,
        Arbiter, ArbiterDisk, File, FileReplaced,
        Planner, ActionRefused, ClaimKept, SameService, Internal,
        CannotJoin, FenceWithdrawn, NodeSuspect, LargeFrames, NearMiss,
        InTransition, ResourceDegraded, ResourceUnknown, NodeUnhealthy, NodeUnknown, Undeclared, DriverUnwell,
        Backup, Superseded, FileDiffers, OldLibraries, OldCore, FileExpires, RestartPending,
    ];

    /// <summary>The kinds that a node without quorum sees by itself; of all others it has only how they were.</summary>
    public static IReadOnlyList<ProblemKind> KnownWithoutQuorum { get; } = [QuorumLost, TwoNodes, Store, Certificate];

    /// <summary>Makes a problem of this kind about an object.</summary>
    public Problem About(string kind, string name, Sentence message, string remedy, params Advice[] advice) => new()
    {
        Code = Code,
        Severity = Severity,
        About = new ObjectReference { Kind = kind, Name = name },
        Message = message.ToString(),
        Arguments = { message.Arguments },
        Remedy = remedy,
        Advice = { advice },
    };

    /// <summary>Returns a status without the problems that may be over without its node knowing.</summary>
    public static GetStatusResponse OnlyKnown(GetStatusResponse status)
    {
        if (status.Quorate)
        {
            return status;
        }

        var known = status.Clone();
        known.Problems.Clear();
        known.Problems.Add(status.Problems.Where(problem => KnownWithoutQuorum.Any(kind => kind.Code == problem.Code)));
        return known;
    }
}
