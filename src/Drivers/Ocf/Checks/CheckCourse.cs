using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>What the runs of a check amount to, from one start of its application to the next. Pure.</summary>
/// <remarks>Times are those of a monotonic clock.</remarks>
/// <param name="StartDeadline">Until then it may fail without having passed.</param>
internal sealed record CheckCourse(TimeSpan StartDeadline)
{
    private const int FailuresToCount = 2;

    /// <summary>An application may recover by itself, as after a switchover of its database.</summary>
    private static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(20);

    /// <summary>Gets the failures in a row.</summary>
    public int Failures { get; private init; }

    /// <summary>Gets whether a failure is so new that the next run should follow soon.</summary>
    public bool IsInDoubt => Failures > 0 && (!HasPassed || Failures < FailuresToCount);

    private bool HasPassed { get; init; }

    private string? Failure { get; init; }

    private TimeSpan? LastRun { get; init; }

    /// <summary>Gets when the application last changed, which is taken to be halfway between two runs.</summary>
    private TimeSpan Since { get; init; }

    /// <summary>Returns the course after a run that began at some time.</summary>
    public CheckCourse After(string? failure, TimeSpan began)
    {
        var isChange = LastRun is null || (failure is null) != (Failures == 0);
        return this with
        {
            Failures = failure is null ? 0 : Failures + 1,
            HasPassed = HasPassed || failure is null,
            // The first failure stands, so that the store is not written at each run.
            Failure = failure is null ? null : HasPassed ? Failure ?? failure : failure,
            LastRun = began,
            Since = isChange ? ((LastRun ?? began) + began) / 2 : Since,
        };
    }

    /// <summary>Returns null before the first run.</summary>
    /// <remarks>What has never passed is not restarted: the check may be wrong, or the application slow.</remarks>
    public CheckFinding? FindingAt(TimeSpan now)
    {
        var fails = Failures >= (HasPassed ? FailuresToCount : 1);
        return LastRun is null ? null : new CheckFinding
        {
            Failure = fails ? Failure : "",
            Starting = !HasPassed && now < StartDeadline,
            Age = (now - Since).ToDuration(),
            WantsRestart = fails && HasPassed && now - Since >= RestartDelay,
        };
    }
}
