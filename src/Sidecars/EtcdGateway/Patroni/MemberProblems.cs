using Microkernel.Driver;

namespace Microkernel.EtcdGateway.Patroni;

/// <summary>Words the problems of this node's member. Pure.</summary>
internal sealed class MemberProblems(string resource, string node)
{
    private const string BackupCode = "MK-POSTGRES-BACKUP", DataCode = "MK-POSTGRES-DATA";

    private const string MakeRoom =
        "Enlarge that file system, or remove other files from it. Delete nothing in pg_wal.";

    private string ReadLog => $"Read the log on {node}: journalctl -u '*patroni*'";

    /// <summary>The problem of a flaw that has lasted.</summary>
    public ResourceProblem? Of(MemberVerdict verdict, PatroniKeys keys)
    {
        if (verdict.Flaw is null || verdict.IsExcused)
        {
            return null;
        }

        if (verdict.Code == MemberVerdict.StaleCode)
        {
            return new(
                verdict.Code, $"{resource} has no primary, and this node is not promoted: {verdict.Flaw}.",
                WaysOut(keys))
            { IsCritical = true };
        }

        var leads = keys.Leader == node;
        var message = leads ? $"The primary of {resource} has a fault" : $"{resource} cannot fail over to this node";
        var remedy = verdict.Code == MemberVerdict.DiskCode ? MakeRoom
            : verdict.IsPause ? $"End the pause: patronictl -c /run/patroni/{resource}.yml resume"
            : ReadLog;
        return new(verdict.Code, $"{message}: {verdict.Flaw}.", remedy) { IsCritical = leads };
    }

    /// <summary>What needs attention although the member works.</summary>
    public ResourceProblem? WarningOf(PatroniKeys keys) => keys.Leader == node
        ? OfData(keys) ?? OfHost(keys) ?? OfBackups(keys) ?? OfSlots(keys)
        : OfHost(keys) ?? OfRepository(keys);

    private ResourceProblem? OfData(PatroniKeys keys) =>
        keys.FindingsOf(node, "damage") is [var damage, ..] ? new(
            DataCode, $"The primary's copy of {resource} is damaged: {damage}.",
            $"Switch over, after which this copy is made again: mkctl move {resource}")
        { IsCritical = true }
        : keys.FindingsOf(node, "reordered") is [_, ..] databases ? new(
            DataCode, $"Text indexes of {Takeover.List(databases)} were built with another collation version.",
            "Rebuild them with REINDEX DATABASE, and then use REFRESH COLLATION VERSION.")
        : null;

    private ResourceProblem? OfBackups(PatroniKeys keys) => keys.BackupStateOf(node) switch
    {
        "foreign" => new(
            BackupCode, $"The backups of {resource} are of other data, so this is not backed up.",
            $"To return to that data: mkctl postgres restore {resource}"),
        "forked" => new(
            BackupCode, $"Another copy of {resource} has written to its backups.",
            "Stop that copy, and give this database a new directory for its backups."),
        "idle" => new(BackupCode, $"Backups of {resource} begin after its restart.", $"mkctl restart {resource}"),
        _ when keys.FailsToArchive(node) =>
            new(BackupCode, $"The archiving of the WAL of {resource} fails, so it piles up on the disk.", ReadLog),
        "failed" => new(BackupCode, $"{resource} has no backup since its last change of primary.", ReadLog),
        _ => OfRepository(keys),
    };

    private ResourceProblem? OfRepository(PatroniKeys keys) => keys.BackupStateOf(node) == "unreadable"
        ? new(BackupCode, $"The backups of {resource} cannot be read.", "Mount their storage on this host.")
        : null;

    private ResourceProblem? OfSlots(PatroniKeys keys) =>
        keys.FindingsOf(node, "dropped_slots") is [_, ..] dropped ? new(
            MemberVerdict.DiskCode,
            $"The replication slots {Takeover.List(dropped)} of {resource} were dropped to protect its disk.",
            "Their readers have missed changes, and must begin again.")
        : keys.FindingsOf(node, "lost_slots") is [_, ..] lost ? new(
            MemberWatch.Code, $"{resource} has lost the replication slots {Takeover.List(lost)} with its last primary.",
            "Their readers may have missed changes, and must begin again.")
        : keys.FindingsOf(node, "costly_slots") is [_, ..] slots ? new(
            MemberVerdict.DiskCode,
            $"The WAL for the replication slots {Takeover.List(slots)} takes an eighth of the disk of {resource}.",
            "Have their readers catch up. At a quarter, a slot without a reader is dropped.")
        : null;

    private ResourceProblem? OfHost(PatroniKeys keys)
    {
        if (keys.DiskOf(node) is "low" or "scarce" or "full")
        {
            return new(MemberVerdict.DiskCode, $"The disk with the data of {resource} is nearly full.", MakeRoom);
        }

        if (keys.FindingsOf(node, "ignored") is [_, ..] ignored)
        {
            return new(
                MemberWatch.Code, $"Patroni rejects the name or value of {Takeover.List(ignored)}, so it is not set.",
                $"Correct it: mkctl edit file {resource}-settings");
        }

        return keys.MistakeOf(node) is [_, ..] mistake
            ? new(
                MemberWatch.Code,
                $"Patroni keeps its earlier settings, because File/{resource}-patroni has a mistake: {mistake}.",
                $"Correct it: mkctl edit file {resource}-patroni")
            : null;
    }

    private string WaysOut(PatroniKeys keys)
    {
        if (keys.CopiesAreUnrelated)
        {
            return $"Rename the wrong data directory on its host, and run: mkctl restart {resource}-patroni";
        }

        var back = (keys.HostWithoutData, keys.CompleteCopies) switch
        {
            ({ } empty, _) => $"Put the data of {empty} back, and run: mkctl restart {resource}-patroni.",
            (_, [var last, ..]) when keys.Has(last) => $"Repair PostgreSQL on {last}, which loses nothing.",
            (_, [var last, ..]) => $"Bring {last} back, which loses nothing (if it is off: mkctl node power-on {last};"
                + $" in standby: mkctl unstandby {last}).",
            _ => "Bring the other hosts back, which loses nothing.",
        };
        return $"{back} Or give up the writes that {node} lacks: mkctl postgres accept-loss {resource} {node}";
    }
}
