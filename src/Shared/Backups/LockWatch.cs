namespace Microkernel.Backups;

/// <summary>Finds abandoned locks without comparing clocks: restic replaces its lock every 5 minutes.</summary>
public sealed class LockWatch(TimeProvider time)
{
    /// <summary>A restic that has not been able to replace its lock for so long has given up.</summary>
    private static readonly TimeSpan AbandonedAfter = TimeSpan.FromMinutes(30);

    private Dictionary<string, long> _firstSeen = [];

    /// <summary>Takes the ids of all locks that there are now.</summary>
    public bool AreAllAbandoned(IEnumerable<string> locks)
    {
        _firstSeen = locks.ToDictionary(id => id, id => _firstSeen.GetValueOrDefault(id, time.GetTimestamp()));
        return _firstSeen.Count > 0 && _firstSeen.Values.All(since => time.GetElapsedTime(since) >= AbandonedAfter);
    }
}
