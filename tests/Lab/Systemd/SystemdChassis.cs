using System.Diagnostics;
using Microkernel.EndToEnd.Site;

namespace Microkernel.EndToEnd.Systemd;

/// <summary>
/// The power of a host with systemd: it stays on through a reboot, and goes with a poweroff or a cut.
/// </summary>
/// <remarks>
/// How each boot ended is a line of the host's <c>log/power.log</c>; see <see cref="SystemdHost.BootEnds"/>.
/// </remarks>
/// <param name="home">The host's folder.</param>
public abstract class SystemdChassis(string home) : IChassis
{
    private protected static readonly TimeSpan Deadline = TimeSpan.FromMinutes(2);

    private readonly SemaphoreSlim _button = new(1, 1);
    private Task _running = Task.CompletedTask;
    private volatile bool _isCut;

    /// <inheritdoc/>
    public bool IsOn => !_running.IsCompleted;

    /// <inheritdoc/>
    public int FirstProcess { get; private protected set; }

    private protected string Home => home;

    /// <summary>Boots the host unless it is on.</summary>
    public async Task TurnOnAsync(CancellationToken cancellationToken)
    {
        await _button.WaitAsync(cancellationToken);
        try
        {
            if (!IsOn)
            {
                _isCut = false;
                _running = RunAsync(await BootAsync());
            }
        }
        finally
        {
            _button.Release();
        }
    }

    /// <inheritdoc/>
    public async Task TurnOffAsync(CancellationToken cancellationToken)
    {
        await _button.WaitAsync(cancellationToken);
        try
        {
            _isCut = true;
            await CutAsync();
        }
        finally
        {
            _button.Release();
        }

        await _running.WaitAsync(Deadline, cancellationToken);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _button.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>Starts a process that ends when this boot does.</summary>
    private protected abstract Task<Process> BootAsync();

    /// <summary>Ends all that runs of the host at once; there may be nothing.</summary>
    private protected abstract Task CutAsync();

    /// <summary>Removes what a boot has left, and returns how the host has ended it.</summary>
    private protected abstract Task<string> EndAsync(int exitCode);

    /// <summary>Reads how a boot has ended from its kernel's last words, since exit codes do not tell.</summary>
    private protected string? EndOnConsole()
    {
        var last = File.ReadLines(Path.Combine(Home, "log", "console.log")).TakeLast(3).ToList();
        return Said("reboot: Restarting system") ? SystemdHost.Reboot
            : Said("reboot: Power down") || Said("reboot: System halted") ? SystemdHost.PowerOff
            : null;

        bool Said(string words) => last.Any(line => line.Contains(words, StringComparison.Ordinal));
    }

    private async Task RunAsync(Process first)
    {
        for (var boot = first; boot is not null;)
        {
            await boot.WaitForExitAsync();
            await _button.WaitAsync();
            try
            {
                var own = await EndAsync(boot.ExitCode);
                var end = _isCut ? SystemdHost.PowerCut : own;
                boot.Dispose();
                await File.AppendAllLinesAsync(Path.Combine(Home, SystemdHost.PowerLog), [end]);
                boot = end == SystemdHost.Reboot ? await BootAsync() : null;
            }
            finally
            {
                _button.Release();
            }
        }
    }
}
