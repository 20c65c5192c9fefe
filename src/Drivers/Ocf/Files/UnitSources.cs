using Tmds.DBus.Protocol;

namespace Microkernel.Drivers.Ocf.Files;

/// <summary>Has systemd read a unit, a drop-in or a quadlet that a File has brought.</summary>
internal sealed class UnitSources(SystemdBus bus)
{
    /// <summary>The core waits ten seconds for a File. systemd completes a reload that nobody waits for.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private static readonly string[] Folders = ["/systemd/system/", "/containers/systemd/"];

    public async Task ReadAsync(string written)
    {
        if (!Folders.Any(folder => written.Contains(folder, StringComparison.Ordinal)))
        {
            return;
        }

        using var limit = new CancellationTokenSource(Patience);
        try
        {
            await bus.ReloadAsync(limit.Token);
        }
        catch (Exception e) when (e is DBusExceptionBase or OperationCanceledException)
        {
            // The file is in place, and the resource's start reports a unit that systemd does not know.
        }
    }
}
