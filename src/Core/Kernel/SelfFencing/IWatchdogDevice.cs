namespace Microkernel.Kernel.SelfFencing;

/// <summary>A watchdog: once opened it resets the machine unless it is fed.</summary>
internal interface IWatchdogDevice : IDisposable
{
    /// <summary>What drives it, as the kernel names it.</summary>
    string Identity { get; }

    /// <summary>The timeout that it is set to. The reset can come later: see <c>WatchdogTiming</c>.</summary>
    TimeSpan Timeout { get; }

    /// <summary>Whether the host is a virtual machine, and the device stops counting while that is paused.</summary>
    bool PausesWithHost => false;

    /// <summary>Starts its time again.</summary>
    /// <exception cref="IOException">The device does not take it.</exception>
    void Feed();

    /// <summary>Stops and closes it. Disposing without this feeds it once more and leaves it running.</summary>
    /// <returns>False if it cannot be stopped (nowayout); it then has a longer <see cref="Timeout"/>.</returns>
    /// <exception cref="IOException">The device does not take it.</exception>
    bool Disarm();
}
