using Microkernel.Model.Agents;

namespace Microkernel.Kernel.Drivers;

/// <summary>Why no driver runs an agent.</summary>
internal enum AbsenceKind
{
    /// <summary>It went a moment ago, and is waited for: it is being started again.</summary>
    Brief,

    /// <summary>It may still come back, as one that keeps ending.</summary>
    Passing,

    /// <summary>There is none: its process is gone for good, or never was.</summary>
    Missing,

    /// <summary>Its process is there and does not answer.</summary>
    Silent,
}

/// <summary>A driver instance that is not active, and may be the missing one.</summary>
/// <param name="IsGone">Whether its process is gone, or never said what it runs.</param>
/// <param name="Since">Since when it does not act.</param>
internal sealed record AbsentDriver(bool IsGone, DateTimeOffset Since);

/// <summary>Distinguishes a driver that is briefly unreachable from one that is not there.</summary>
internal sealed class DriverGracePeriod(DriverRegistry drivers, TimeProvider time)
{
    /// <summary>
    /// Drivers are started beside the core, by it or by others, and may take so long until they answer.
    /// </summary>
    private static readonly TimeSpan ArrivalTime = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long a driver may be away before it counts as missing. A driver that hangs is killed after 30 s, and one
    /// that keeps ending is started again after 30 s at the latest (defaults of its manifest).
    /// </summary>
    private static readonly TimeSpan ReturnTime = TimeSpan.FromSeconds(60);

    /// <summary>A driver that ends is started again at once, and answers within seconds also on a busy host.</summary>
    private static readonly TimeSpan RestartTime = TimeSpan.FromSeconds(10);

    private readonly long _began = time.GetTimestamp();

    /// <summary>Explains why no driver runs an agent.</summary>
    public AbsenceKind Of(string agent)
    {
        var agentClass = AgentClass.Of(agent);
        var now = time.GetUtcNow();
        var absent = drivers.Drivers
            .Where(driver => !driver.IsAttached && driver.Handshake?.AgentClasses.Contains(agentClass) != false)
            .Select(driver => new AbsentDriver(
                driver.Handshake is null || driver.IsAbandoned || !drivers.HasSocket(driver),
                now - time.GetElapsedTime(driver.Current.Began)));
        return Judge([.. absent], time.GetElapsedTime(_began), now);
    }

    /// <summary>Judges by the drivers that may be the one that is missed. Pure.</summary>
    public static AbsenceKind Judge(IReadOnlyCollection<AbsentDriver> absent, TimeSpan coreAge, DateTimeOffset now)
    {
        if (absent.Any(driver => now - driver.Since < RestartTime))
        {
            return AbsenceKind.Brief;
        }

        if (coreAge < ArrivalTime || absent.Any(driver => now - driver.Since < ReturnTime))
        {
            return AbsenceKind.Passing;
        }

        return absent.Any(driver => !driver.IsGone) ? AbsenceKind.Silent : AbsenceKind.Missing;
    }
}
