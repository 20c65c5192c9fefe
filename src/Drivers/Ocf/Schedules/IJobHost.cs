namespace Microkernel.Drivers.Ocf;

/// <summary>What a scheduled job needs of its host and of the cluster's store.</summary>
internal interface IJobHost
{
    /// <summary>Gets the name of the host's time zone; empty if it has none.</summary>
    string Zone { get; }

    /// <summary>Returns the first date of a calendar after some time; null if there is none.</summary>
    /// <exception cref="Driver.AgentArgumentException">It is no calendar.</exception>
    Task<DateTimeOffset?> NextDateAsync(string calendar, string zone, DateTimeOffset after, CancellationToken ct);

    Task<JobUnitState> ReadUnitAsync(string job, CancellationToken ct);

    Task LaunchAsync(string job, string run, JobSettings settings, CancellationToken ct);

    /// <summary>Ends a run if it has not ended, and forgets it. What outlasts the patience is killed.</summary>
    Task RemoveAsync(string job, string? unit, TimeSpan patience, CancellationToken ct);

    /// <summary>Changes the job's record atomically, and returns the result. It waits for a quorum.</summary>
    Task<string> ChangeRecordAsync(string job, Func<string, string> change, CancellationToken ct);
}

/// <summary>What this host has of the last run that it has begun.</summary>
/// <param name="Run">Its id; null if there is none.</param>
/// <param name="Outcome">How far it is.</param>
/// <param name="Reason">How it has failed.</param>
internal sealed record JobUnitState(string? Run, JobOutcome Outcome = JobOutcome.CutOff, string? Reason = null);
