namespace Microkernel.EtcdGateway.Patroni;

/// <summary>Whether a member could be the primary, by Patroni's own rules. Pure.</summary>
/// <param name="Detail">Its role and lag, for the status.</param>
/// <param name="Flaw">Why it could not; null if it could.</param>
/// <param name="IsExcused">Whether that is no fault of this member.</param>
internal sealed record MemberVerdict(string Detail, string? Flaw = null, bool IsExcused = false)
{
    public const string DiskCode = "MK-POSTGRES-DISK", StaleCode = "MK-POSTGRES-STALE";

    private const string Paused = "Patroni is paused";

    /// <summary>The problem that the flaw becomes if it lasts.</summary>
    public string Code { get; init; } = MemberWatch.Code;

    public bool IsPause => Flaw?.StartsWith(Paused, StringComparison.Ordinal) == true;

    public static MemberVerdict Of(PatroniKeys keys, string member, long? lagBytes)
    {
        if (!keys.Has(member))
        {
            return new("no member", $"no Patroni member named {member} is running");
        }

        var state = keys.StateOf(member);
        if (keys.IsPaused && (state != "running" || keys.Leader is null))
        {
            return new($"paused, PostgreSQL: {state}", $"{Paused}, so it starts and promotes no PostgreSQL");
        }

        if (keys.DiskOf(member) == "full")
        {
            var leads = keys.Leader == member;
            var flaw = $"the disk of its data is full or read-only{(leads ? ", so writes fail" : "")}";
            return new(leads ? "primary, disk full" : "disk full", flaw) { Code = DiskCode };
        }

        if (keys.Leader is null && keys.IsEmpty(member))
        {
            return new("no data", "its data directory is empty or missing, and there is no primary to copy");
        }

        if (keys.Leader is null && OfStaleCopy(keys, member) is { } stale)
        {
            return stale;
        }

        if (state != "running")
        {
            return new($"PostgreSQL: {state}", $"Patroni reports its PostgreSQL as \"{state}\"");
        }

        if (keys.IsSilent(member))
        {
            return new("PostgreSQL does not answer", "its PostgreSQL does not answer new connections");
        }

        if (keys.Leader != member && keys.FindingsOf(member, "damage") is [var damage, ..])
        {
            return new("damaged copy", $"its copy is damaged: {damage}");
        }

        if (keys.Leader is null)
        {
            return new("waiting for a primary", "Patroni has yet to elect a primary");
        }

        return keys.Leader == member ? new("primary")
            : keys.IsToRestart(member) ? new("replica, restarting", "its replica is being restarted")
            : OfReplica(keys, member, lagBytes);
    }

    /// <summary>Returns null if its copy is complete, or Patroni can still elect a primary by itself.</summary>
    private static MemberVerdict? OfStaleCopy(PatroniKeys keys, string member)
    {
        if (keys.CopiesAreUnrelated)
        {
            return new("unrelated copies", "the hosts' data belongs to different databases") { Code = StaleCode };
        }

        if (keys.IsUndecided)
        {
            var flaw = keys.HostWithoutData is { } empty
                ? $"its copy may be stale, and {empty} has no data"
                : "its copy may be stale, and Patroni has to start on all hosts so that they can compare theirs";
            return new("comparing the copies", flaw) { Code = StaleCode };
        }

        var missed = keys.MissedBytesOf(member);
        var complete = keys.CompleteCopies;
        var isStale = complete.Length > 0
            ? !complete.Any(keys.MayServe) && !complete.Contains(member, StringComparer.OrdinalIgnoreCase)
            : missed > keys.LagBytesMax;
        if (!isStale)
        {
            return null;
        }

        // The primary reports its position once in each loop, so it may have written more.
        var amount = missed switch
        {
            null or < 1 << 10 => "an unknown amount",
            < 10 << 20 => $"at least {missed >> 10} kB",
            _ => $"at least {missed >> 20} MB",
        };
        return new($"stale copy, behind by {amount}", $"its copy is stale by {amount} of WAL") { Code = StaleCode };
    }

    private static MemberVerdict OfReplica(PatroniKeys keys, string member, long? lagBytes)
    {
        // In whole megabytes, because each change of the text is a write to the store.
        var lag = lagBytes is null ? "lag unknown" : $"lag {lagBytes >> 20} MB";
        if (!keys.Streams(member))
        {
            var isPrimaryDown = keys.StateOf(keys.Leader!) != "running";
            return new($"replica, not streaming, {lag}", "its replica does not stream from the primary", isPrimaryDown);
        }

        var isStandby = keys.SynchronousStandbys.Contains(member, StringComparer.OrdinalIgnoreCase);
        var detail = $"{(isStandby ? "synchronous" : "asynchronous")} replica, {lag}";
        if (keys.IsPaused)
        {
            return new(detail, Paused);
        }

        if (!keys.MayFailOver(member))
        {
            return new(detail, "its tags in Patroni rule out a failover", IsExcused: true);
        }

        if (keys.IsSynchronous && !isStandby)
        {
            var isSpare = keys.SynchronousStandbys.Length > 0 || keys.IsTagged(member, "nosync");
            return new(detail, "its replica is not a synchronous standby", isSpare);
        }

        return lagBytes <= keys.LagBytesMax
            ? new(detail)
            : new(detail, "its replica lags by more than Patroni's maximum_lag_on_failover");
    }
}
