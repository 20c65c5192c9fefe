using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Tells work on the host from a failure, and waits for it to end: the restart of a daemon by logrotate or a package,
/// or that of a network interface. A crash is not waited for.
/// </summary>
internal static class Disturbance
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Whether an agent only configures the network, so that the restart of an interface undoes it.</summary>
    public static bool IsOfNetwork(string agent) => agent is "ocf:heartbeat:IPaddr" or "ocf:heartbeat:IPaddr2"
        or "ocf:heartbeat:IPv6addr" or "ocf:heartbeat:IPsrcaddr" or "ocf:heartbeat:Route";

    /// <summary>Interprets the wait status of a daemon.</summary>
    public static Signs SignOf(int? status) => status switch
    {
        null => Signs.None,
        // Exit code 0, SIGHUP, SIGINT, SIGTERM, or the exit code that stands for SIGTERM.
        0 or 1 or 2 or 15 or (143 << 8) => Signs.Stopped,
        < 1 << 8 => Signs.Killed,
        _ => Signs.None,
    };

    /// <summary>Whether what a monitor has found may be over in a moment.</summary>
    public static bool MayPass(string agent, Outcome found, Signs signs) => IsOfNetwork(agent)
        // These agents report an error, rather than "not running", while their interface is down.
        ? signs.HasFlag(Signs.NetworkChanged) || found != Outcome.NotRunning || RunsNetworkd()
        : !signs.HasFlag(Signs.Killed) && (signs != Signs.None || IsRestartUnderWay());

    /// <summary>When networkd configures a link, it removes only the addresses and routes of others.</summary>
    private static bool RunsNetworkd() => HostProcess.All().Exists(process =>
        // The kernel keeps 15 characters of a name.
        process.Name == "systemd-network"
        && Inode.At($"/proc/{process.Key.Id}/ns/net") == Inode.At("/proc/self/ns/net"));

    /// <summary>Whether a program that restarts services is at work on this host.</summary>
    private static bool IsRestartUnderWay() => HostProcess.All().Exists(process =>
        process.Name is "logrotate" or "dpkg" or "rpm"
        || process.ReadArguments().Any(word => word is "restart" or "try-restart" or "condrestart" or "force-reload"));

    /// <summary>Repeats an action until it succeeds, for at most half of the operation's timeout.</summary>
    /// <param name="operation">The action.</param>
    /// <param name="result">Its first result.</param>
    /// <param name="retry">Tries again.</param>
    /// <param name="time">The clock.</param>
    public static async Task<ResourceResult> OutlastAsync(
        ResourceOperation operation, ResourceResult result, Func<Task<ResourceResult>> retry, TimeProvider time)
    {
        var began = time.GetTimestamp();
        var patience = operation.Timeout / 2 < Patience ? operation.Timeout / 2 : Patience;
        while (result.Outcome is not (Outcome.Ok or Outcome.TimedOut) && time.GetElapsedTime(began) < patience)
        {
            await Task.Delay(RetryInterval, time);
            result = await retry();
        }

        return result;
    }
}

/// <summary>Events that hint at why a monitor fails.</summary>
[Flags]
internal enum Signs
{
    None = 0,

    /// <summary>A daemon or unit has ended in order.</summary>
    Stopped = 1,

    /// <summary>A daemon was ended by a signal such as SIGKILL or SIGSEGV.</summary>
    Killed = 2,

    /// <summary>The host has lost an address other than the resource's own.</summary>
    NetworkChanged = 4,
}
