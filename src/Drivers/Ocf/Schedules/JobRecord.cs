using System.Text.Json;
using System.Text.Json.Serialization;

namespace Microkernel.Drivers.Ocf;

/// <summary>What the store has of a scheduled job, as JSON. Pure.</summary>
/// <param name="Calendar">The calendar that <paramref name="Next"/> was read from.</param>
/// <param name="Zone">The time zone in which all hosts read it, so that they agree on its dates.</param>
/// <param name="History">
/// The store's history and the job's creation. Any other record may lack runs that have happened, or is another job's.
/// </param>
/// <param name="Next">The first date for which no run has begun; null if there will be none.</param>
internal sealed record JobRecord(string Calendar, string Zone, string History, DateTimeOffset? Next)
{
    public JobRun? Last { get; init; }

    /// <summary>Gets the first of the dates before the last run that have had no run of their own.</summary>
    public DateTimeOffset? Missed { get; init; }

    public static JobRecord? Parse(string text) =>
        text.Length == 0 ? null : JsonSerializer.Deserialize(text, JobJson.Default.JobRecord);

    public string ToText() => JsonSerializer.Serialize(this, JobJson.Default.JobRecord);

    /// <summary>Returns the record after its run has ended, by what this host has of that run.</summary>
    /// <remarks>The resource runs here, so a run on another host has been stopped or fenced.</remarks>
    public JobRecord Settled(JobUnitState unit, string? unlaunched) => Last switch
    {
        not { Outcome: JobOutcome.Running } => this,
        _ when Last.Id == unit.Run => this with { Last = Last with { Outcome = unit.Outcome, Reason = unit.Reason } },
        _ when Last.Id == unlaunched => this,
        _ => this with { Last = Last with { Outcome = JobOutcome.CutOff } },
    };

    public bool IsDue(DateTimeOffset now) => Next <= now && Last?.Outcome != JobOutcome.Running;

    /// <summary>Returns the record that claims all dates up to now for one run.</summary>
    /// <param name="run">The run.</param>
    /// <param name="second">The date after <see cref="Next"/>.</param>
    /// <param name="following">The first date after the beginning of the run.</param>
    public JobRecord Claimed(JobRun run, DateTimeOffset? second, DateTimeOffset? following) =>
        this with { Last = run, Next = following, Missed = second <= run.Began ? Next : null };
}

/// <summary>One run of a scheduled job.</summary>
/// <param name="Id">Random.</param>
/// <param name="Node">Where it runs.</param>
/// <param name="Began">When it was claimed.</param>
internal sealed record JobRun(string Id, string Node, DateTimeOffset Began)
{
    public JobOutcome Outcome { get; init; }

    /// <summary>Gets how a run that has failed has ended, as "exited with status 3".</summary>
    public string? Reason { get; init; }
}

internal enum JobOutcome
{
    Running,
    Succeeded,
    Failed,

    /// <summary>It was stopped, or its host was lost. It may have done all, some or none of its work.</summary>
    CutOff,
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(JobRecord))]
internal sealed partial class JobJson : JsonSerializerContext;
