using System.Diagnostics;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>A guest's QEMU. It runs on while libvirt is down, so it is found and ended without libvirt.</summary>
/// <param name="Name">The guest's name.</param>
/// <param name="Id">Its UUID. A guest of the same name that somebody else has defined is never touched.</param>
internal sealed record GuestProcess(string Name, Guid Id)
{
    /// <summary>ESRCH.</summary>
    private const int NoProcess = 3;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>A guest that is still booting misses the power button.</summary>
    private static readonly TimeSpan ButtonInterval = TimeSpan.FromSeconds(15);

    public bool Runs => Find() is not null;

    /// <summary>Asks the guest to shut down, and cuts its power after two thirds of the time.</summary>
    public async Task StopAsync(TimeSpan timeout, CancellationToken deadline)
    {
        var begun = Stopwatch.GetTimestamp();
        var step = TimeSpan.FromTicks(Math.Min(ButtonInterval.Ticks, timeout.Ticks / 6));
        while (Runs && Stopwatch.GetElapsedTime(begun) + step <= timeout * 2 / 3)
        {
            await Task.WhenAll(Virsh.TryAsync(step, "shutdown", $"{Id}"), WaitForEndAsync(step, deadline));
        }

        await PowerOffAsync(step, deadline);
    }

    /// <summary>Ends the process, and does so without libvirt if that takes longer than the patience.</summary>
    public async Task PowerOffAsync(TimeSpan patience, CancellationToken deadline)
    {
        if (Runs && await Virsh.TryAsync(patience, "destroy", $"{Id}") is null)
        {
            Kill();
        }

        await WaitForEndAsync(TimeSpan.MaxValue, deadline);
    }

    public async Task WaitForEndAsync(TimeSpan patience, CancellationToken deadline)
    {
        var begun = Stopwatch.GetTimestamp();
        while (Runs && Stopwatch.GetElapsedTime(begun) < patience)
        {
            await Task.Delay(PollInterval, deadline);
        }
    }

    private void Kill()
    {
        try
        {
            using var process = Find() is { } id ? Process.GetProcessById(id) : null;
            process?.Kill();
        }
        catch (ArgumentException)
        {
            // It has just ended.
        }
    }

    /// <summary>A copy of the guest has the same name and UUID, but runs from other disks.</summary>
    private bool IsOurs(string commandLine) => commandLine.Contains($"\0-uuid\0{Id}\0", StringComparison.Ordinal)
        && commandLine.Contains(VolumeHooks.DeviceOf(""), StringComparison.Ordinal);

    private int? Find()
    {
        try
        {
            var file = $"/run/libvirt/qemu/{Name}.pid";
            return File.Exists(file) && int.TryParse(File.ReadAllText(file), out var id)
                && IsOurs(File.ReadAllText($"/proc/{id}/cmdline"))
                ? id
                : null;
        }
        catch (IOException e) when (e is FileNotFoundException or DirectoryNotFoundException or { HResult: NoProcess })
        {
            return null;
        }
    }
}
