using System.Globalization;
using System.Net.Sockets;
using System.Text;

namespace Microkernel.Linux;

/// <summary>
/// Tells systemd that a program is ready, and from then on that it lives (sd_notify(3), WatchdogSec=). Does nothing
/// where systemd did not start the program.
/// </summary>
public sealed class SystemdNotice : IDisposable
{
    private Timer? _timer;

    /// <summary>The program serves.</summary>
    public void Ready()
    {
        Notify("READY=1\nSTATUS=");
        if (Interval() is not { } interval)
        {
            return;
        }

        // The watchdog is off after Idle.
        Notify($"WATCHDOG_USEC={Environment.GetEnvironmentVariable("WATCHDOG_USEC")}");
        // By way of the thread pool: where that is stuck, so is all else.
        _timer = new Timer(_ => Notify("WATCHDOG=1"), null, TimeSpan.Zero, interval);
    }

    /// <inheritdoc/>
    public void Dispose() => _timer?.Dispose();

    /// <summary>The process sends nothing until it is ready again.</summary>
    internal static void Idle() => Notify("WATCHDOG_USEC=0\nSTATUS=Idle until the cluster needs it");

    private static void Notify(string state)
    {
        if (Environment.GetEnvironmentVariable("NOTIFY_SOCKET") is not { Length: > 0 } path)
        {
            return;
        }

        using var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        try
        {
            // '@' stands for the NUL that names of the abstract namespace begin with.
            socket.Connect(new UnixDomainSocketEndPoint(path[0] == '@' ? '\0' + path[1..] : path));
            socket.Send(Encoding.ASCII.GetBytes(state));
        }
        catch (SocketException)
        {
            // Nobody listens: then nobody waits for it either.
        }
    }

    /// <summary>A third of the time that systemd waits; null when it does not watch this process.</summary>
    private static TimeSpan? Interval()
    {
        var watched = Environment.GetEnvironmentVariable("WATCHDOG_PID");
        return (watched is null || watched == Environment.ProcessId.ToString(CultureInfo.InvariantCulture))
            && long.TryParse(
                Environment.GetEnvironmentVariable("WATCHDOG_USEC"), CultureInfo.InvariantCulture, out var wait)
            && wait > 0
            ? TimeSpan.FromMicroseconds(wait) / 3
            : null;
    }
}
