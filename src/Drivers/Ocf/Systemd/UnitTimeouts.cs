namespace Microkernel.Drivers.Ocf;

/// <summary>How long systemd may take to start and to stop a unit before it gives up by itself.</summary>
/// <remarks>
/// The cluster waits longer than that: a stop that systemd ends with SIGKILL is a stop, one that the cluster gives up
/// is a fence.
/// </remarks>
internal readonly record struct UnitTimeouts(TimeSpan Start, TimeSpan Stop)
{
    /// <summary>For reloading systemd, and for SIGKILL to take effect.</summary>
    public static readonly UnitTimeouts Margin = new(TimeSpan.FromSeconds(20), TimeSpan.FromSeconds(20));

    /// <summary>Stands for "infinity", which no operation of the cluster has.</summary>
    private static readonly TimeSpan Unlimited = TimeSpan.FromMinutes(15);

    /// <summary>The most that the driver protocol allows.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromDays(1);

    /// <summary>
    /// Takes TimeoutStartSec= and TimeoutStopSec=, each of which applies to every command again (systemd.service(5)).
    /// </summary>
    /// <param name="startMicroseconds">TimeoutStartUSec.</param>
    /// <param name="stopMicroseconds">TimeoutStopUSec.</param>
    /// <param name="startCommands">How many commands the unit has in ExecStartPre=, ExecStart= and
    /// ExecStartPost=.</param>
    /// <param name="stopCommands">How many in ExecStop= and ExecStopPost=; the wait after SIGTERM comes on top.</param>
    public static UnitTimeouts Of(
        ulong startMicroseconds, ulong stopMicroseconds, int startCommands, int stopCommands) =>
        new(Times(startMicroseconds, Math.Max(startCommands, 1)), Times(stopMicroseconds, stopCommands + 1));

    /// <summary>Returns those of two units, one after the other.</summary>
    public UnitTimeouts Then(UnitTimeouts other) => new(Bounded(Start + other.Start), Bounded(Stop + other.Stop));

    private static TimeSpan Bounded(TimeSpan time) => time < Longest ? time : Longest;

    private static TimeSpan Times(ulong microseconds, int steps) =>
        microseconds is 0 or ulong.MaxValue
            ? Unlimited
            : TimeSpan.FromMicroseconds(Math.Min(microseconds, Longest.TotalMicroseconds) * steps);
}
