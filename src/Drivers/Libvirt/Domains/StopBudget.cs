namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Divides the time of an action, which begins when this is made.</summary>
/// <param name="timeout">Of the action.</param>
/// <param name="wantedGrace">The guest's shutdown-timeout, which the core allows a minute more for.</param>
/// <param name="time">The clock.</param>
internal sealed class StopBudget(TimeSpan timeout, TimeSpan? wantedGrace, TimeProvider time)
{
    private readonly long _begun = time.GetTimestamp();

    /// <summary>Time to shut down. It always leaves enough to cut the power.</summary>
    public TimeSpan Grace => wantedGrace is { } wanted
        ? Shorter(wanted, timeout - Shorter(TimeSpan.FromMinutes(1), timeout / 3))
        : timeout * 2 / 3;

    public TimeSpan GraceLeft => Grace - time.GetElapsedTime(_begun);

    /// <summary>For an answer of libvirt, and between presses of the button, which a booting guest misses.</summary>
    public TimeSpan Step => Shorter(TimeSpan.FromSeconds(15), timeout / 6);

    /// <summary>Whether a guest that obeys the button has had the time to write to its disks.</summary>
    public bool HadTimeToReact => time.GetElapsedTime(_begun) >= TimeSpan.FromSeconds(45);

    /// <summary>How long the action can still wait for work that it does not depend on.</summary>
    public TimeSpan Spare => timeout - Shorter(TimeSpan.FromSeconds(30), timeout / 6) - time.GetElapsedTime(_begun);

    private static TimeSpan Shorter(TimeSpan one, TimeSpan other) => one < other ? one : other;
}
