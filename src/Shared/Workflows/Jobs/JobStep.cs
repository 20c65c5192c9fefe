using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>How one attempt at a job's phase has ended.</summary>
internal abstract record JobStep
{
    /// <summary>Gets the time to let pass before the next attempt.</summary>
    public TimeSpan Pause { get; init; }

    /// <summary>The phase is complete, and another one follows.</summary>
    public sealed record Enter(JobPhase Phase) : JobStep;

    /// <summary>The job has succeeded.</summary>
    public sealed record Finish : JobStep;

    /// <summary>The phase is tried again, until its time is up.</summary>
    public sealed record Wait(string Reason) : JobStep
    {
        /// <summary>Gets whether this time is not counted, as that of a resync that holds a host back.</summary>
        public bool IsUnlimited { get; init; }

        /// <summary>Gets how the job fails when the time is up; by default with a timeout.</summary>
        public Fail? Finally { get; init; }
    }

    /// <summary>The job fails.</summary>
    public sealed record Fail(string Message, JobFailureKind Kind = JobFailureKind.Failed, string Remedy = "") : JobStep
    {
        public IReadOnlyList<string> Details { get; init; } = [];

        /// <summary>Gets whether the cause may be a report that lags, so that it only counts if it lasts.</summary>
        public bool MustLast { get; init; }
    }
}
