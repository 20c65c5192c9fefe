using Microkernel.V1;

namespace Microkernel.Model.Verdicts;

/// <summary>Says each problem in a few words.</summary>
public static class Headlines
{
    /// <summary>"%" stands for what the problem is about.</summary>
    private static readonly Dictionary<string, string> ByCode = new()
    {
        ["MK-ACTION-REFUSED"] = "An action on % was refused",
        ["MK-ALERT"] = "Notifications are not delivered",
        ["MK-ARBITER"] = "Arbiter % is not in use",
        ["MK-ARBITER-DISK"] = "Arbiter % has lost a disk",
        ["MK-ARRAY-DEGRADED"] = "% lacks a leg",
        ["MK-ATTRIBUTES-FULL"] = "% has too many attributes",
        ["MK-BACKUP"] = "% has missed a backup",
        ["MK-BOND-DEGRADED"] = "% has lost a link",
        ["MK-CANNOT-JOIN"] = "% is on but cannot join",
        ["MK-CERTIFICATE"] = "The certificate of % needs renewal",
        ["MK-CHECK-FAILED"] = "The check % fails",
        ["MK-CLAIM-KEPT"] = "% waits for a node in maintenance",
        ["MK-CLOCK"] = "The clock of % is off",
        ["MK-CORE-MISSING"] = "The core of % does not answer",
        ["MK-DATA-DIRECTORY"] = "% has lost its data directory",
        ["MK-DISK-FULL"] = "The disk of % is nearly full",
        ["MK-DRBD-CONFIGURATION"] = "% does not run as declared",
        ["MK-DRBD-DISCONNECTED"] = "% does not replicate",
        ["MK-DRBD-DISKLESS"] = "% has lost a disk",
        ["MK-DRBD-MISMATCH"] = "% has copies that differ",
        ["MK-DRBD-SPLIT-BRAIN"] = "% has a split brain",
        ["MK-DRBD-STANDALONE"] = "% has stopped replicating",
        ["MK-DRBD-SUSPENDED"] = "The I/O of % waits",
        ["MK-DRILL"] = "A failover would not work",
        ["MK-DRILL-UNKNOWN"] = "It is not known whether a failover would work",
        ["MK-DRILL-WARNING"] = "The drill has found a risk for a failover",
        ["MK-DRIVER-MISSING"] = "A driver is missing on %",
        ["MK-DRIVER-UNREACHABLE"] = "A driver on % does not answer",
        ["MK-DRIVER-UNWELL"] = "A driver on % reports a fault",
        ["MK-FENCE-DEVICE"] = "Fence device % does not answer",
        ["MK-FENCE-DEVICE-SLOW"] = "Fence device % is slow",
        ["MK-FENCE-TARGET"] = "Fencing level % may switch off the wrong node",
        ["MK-FENCE-WITHDRAWN"] = "% may still lose its power",
        ["MK-FENCING-DISABLED"] = "Fencing is disabled",
        ["MK-FILE"] = "File % cannot be written on a host",
        ["MK-FILE-DIFFERS"] = "File % will overwrite other content",
        ["MK-FILE-EXPIRES"] = "The certificate in File % needs renewal",
        ["MK-FILE-REPLACED"] = "File % has replaced other content",
        ["MK-GATEWAY-HELD"] = "% waits for you to name its leader",
        ["MK-GUEST-BACKUP"] = "% has missed its backup",
        ["MK-GUEST-CLEANUP"] = "% has left a host on which its volumes are still open",
        ["MK-GUEST-HOST-UUID"] = "Hosts of % have the same UUID",
        ["MK-GUEST-HUNG"] = "% does not respond",
        ["MK-GUEST-POWER-CUT"] = "% did not shut down, and lost its power",
        ["MK-GUEST-RESTORE"] = "A backup of % has not been restored",
        ["MK-GUEST-SETTING"] = "% does not run as declared",
        ["MK-GUEST-STANDBY"] = "The standby copy of % is not current",
        ["MK-GUEST-STATE"] = "% is paused, or libvirt does not respond",
        ["MK-HEARTBEAT"] = "The heartbeats of % have a fault",
        ["MK-INTERNAL"] = "A core had an internal error",
        ["MK-ISCSI-SESSION-LOST"] = "% has lost a session",
        ["MK-KEY-ROTATION"] = "A new heartbeat key is waiting",
        ["MK-LARGE-FRAMES"] = "A network drops large frames",
        ["MK-MAINTENANCE"] = "The cluster is in maintenance",
        ["MK-NEAR-MISS"] = "% was silent for a moment",
        ["MK-NO-FENCING"] = "% cannot be fenced",
        ["MK-NO-LEADER"] = "The cluster has no leader",
        ["MK-NODE-LEFT"] = "% is out of service",
        ["MK-NODE-OFFLINE"] = "% is offline",
        ["MK-NODE-QUARANTINED"] = "% is in quarantine",
        ["MK-NO-LINK"] = "% has no link",
        ["MK-OLD-LIBRARIES"] = "% has services that use old libraries",
        ["MK-NODE-SUSPECT"] = "% is silent",
        ["MK-NODE-UNCLEAN"] = "% is lost and not yet fenced",
        ["MK-NODE-UNHEALTHY"] = "% is not healthy",
        ["MK-NODE-UNKNOWN"] = "% is in an unknown state",
        ["MK-OLD-CORE"] = "The core of % is too old",
        ["MK-PATHS-MISSING"] = "% has lost a path",
        ["MK-PATRONI-MEMBER"] = "A member of % needs attention",
        ["MK-PLANNER"] = "The planner fails",
        ["MK-POOL-COPIES"] = "Pool % has a stopped volume with only one copy",
        ["MK-POOL-DISK"] = "A host does not have pool % on the declared disk",
        ["MK-POOL-SECTORS"] = "The disks of pool % have different sector sizes",
        ["MK-POSTGRES-BACKUP"] = "The backups of database % need attention",
        ["MK-POSTGRES-DATA"] = "Data of database % is in doubt",
        ["MK-POSTGRES-DISK"] = "Database % is short of disk space",
        ["MK-POSTGRES-HOSTS"] = "The hosts of database % differ",
        ["MK-POSTGRES-STALE"] = "Database % has only a stale copy",
        ["MK-QUORUM-LOST"] = "The quorum is lost",
        ["MK-REPOSITORY"] = "Repository % needs attention",
        ["MK-RESOURCE-DEGRADED"] = "% is degraded",
        ["MK-RESOURCE-DOWN"] = "% is down",
        ["MK-RESOURCE-FAILED"] = "% has failed",
        ["MK-RESOURCE-FAILURES"] = "% had failures",
        ["MK-RESOURCE-MULTIPLE"] = "% runs on several nodes",
        ["MK-RESOURCE-UNKNOWN"] = "% is in an unknown state",
        ["MK-RESTART-PENDING"] = "% has a restart pending",
        ["MK-RING-FAULT"] = "Ring % has a fault",
        ["MK-SAME-SERVICE"] = "% is declared under two names",
        ["MK-SCHEDULED-JOB"] = "The job % needs attention",
        ["MK-SCRIPT-FAILED"] = "A script of % has failed",
        ["MK-SHARED-IDENTITY"] = "% shares its identity with another node",
        ["MK-STARTS-AT-BOOT"] = "% starts by itself at boot",
        ["MK-STORE"] = "The store has a fault",
        ["MK-STORE-FULL"] = "The store is nearly full",
        ["MK-SUPERSEDED"] = "A host has a log from before the restore",
        ["MK-TWO-NODES"] = "The cluster waits for %",
        ["MK-UNDECLARED"] = "% runs a resource that is not declared",
        ["MK-STORAGE-UNSAFE"] = "% has a setting that can lose data",
        ["MK-VOLUME-BACKUP"] = "% has missed its backup",
        ["MK-VOLUME-FULL"] = "Volume % is running out of space",
        ["MK-VOLUME-INCOMPLETE"] = "Volume % is not as declared",
        ["MK-VOLUME-LOST"] = "Volume % has lost both copies",
        ["MK-WAITING-FOR-ALL"] = "The cluster waits for a node",
        ["MK-WITNESS-LOST"] = "Witness % is lost",
    };

    /// <summary>Returns the headline of a problem. A driver may report a code that is not known here.</summary>
    public static string Of(Problem problem) => problem.Headline.Length > 0
        ? problem.Headline
        : ByCode.GetValueOrDefault(problem.Code, "% has a problem")
            .Replace("%", problem.About?.Name ?? "The cluster", StringComparison.Ordinal);

    /// <summary>Returns one headline for several problems of a code.</summary>
    public static string OfAll(IReadOnlyList<Problem> problems)
    {
        var first = problems[0];
        var count = problems.DistinctBy(problem => problem.About?.Name).Count();
        if (count == 1)
        {
            return Of(first);
        }

        var subject = first.About?.Kind switch
        {
            "Resource" => $"{count} resources",
            "Node" => $"{count} nodes",
            _ => null,
        };
        return subject is not null && ByCode.GetValueOrDefault(first.Code)?.Split(' ', 3) is ["%", var verb, var rest]
            ? $"{subject} {Plural(verb)} {rest}"
            : $"{Of(first)}, and {count - 1} more like it";
    }

    /// <summary>Begins a sentence about some names, as "web is", "web and db are" or "5 resources are".</summary>
    public static string Are(IReadOnlyList<string> names, string plural) =>
        $"{Some(names, plural)} {(names.Count == 1 ? "is" : "are")}";

    /// <summary>Lists one or two names, and counts more.</summary>
    public static string Some(IReadOnlyList<string> names, string plural) =>
        names.Count <= 2 ? string.Join(" and ", names) : $"{names.Count} {plural}";

    private static string Plural(string verb) => verb switch
    {
        "is" => "are",
        "was" => "were",
        "has" => "have",
        "does" => "do",
        _ => verb.TrimEnd('s'),
    };
}
