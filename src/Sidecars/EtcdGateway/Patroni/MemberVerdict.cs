namespace Microkernel.EtcdGateway.Patroni;

/// <summary>Whether a member could be the primary, by Patroni's own rules. Pure.</summary>
/// <param name="Detail">Its role and lag, for the status.</param>
/// <param name="Flaw">Why it could not; null if it could.</param>
/// <param name="IsExcused">Whether that is no fault of this member.</param>
internal sealed record MemberVerdict(string Detail, string? Flaw = null, bool IsExcused = false)
{
    public static MemberVerdict Of(PatroniKeys keys, string member, long? lagBytes)
    {
        if (!keys.Has(member))
        {
            return new("no member", $"no Patroni member named {member} is running");
        }

        var state = keys.StateOf(member);
        if (state != "running")
        {
            return new($"PostgreSQL: {state}", $"Patroni reports its PostgreSQL as \"{state}\"");
        }

        if (keys.Leader is null)
        {
            return new("waiting for a primary", "Patroni has yet to elect a primary");
        }

        return keys.Leader == member ? new("primary") : OfReplica(keys, member, lagBytes);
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
            return new(detail, "Patroni is paused");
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
