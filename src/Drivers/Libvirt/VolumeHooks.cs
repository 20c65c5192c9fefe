using System.Globalization;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Makes volumes writable on this host, through the hooks of the DRBD driver (ADR 0057).</summary>
internal sealed class VolumeHooks(string folder)
{
    /// <summary>The operation's own timeout ends it earlier.</summary>
    private static readonly HostTool Shell = new("sh", "dash", TimeSpan.FromHours(1));

    public static string DeviceOf(string volume) => $"/dev/microkernel/{volume}";

    public static long BytesOf(string volume) => 512 * long.Parse(
        File.ReadAllText($"/sys/block/{Path.GetFileName(new FileInfo(DeviceOf(volume)).LinkTarget)}/size"),
        CultureInfo.InvariantCulture);

    /// <summary>Makes this host their only writer. It fails while the other host is one.</summary>
    public Task OpenAsync(IEnumerable<string> volumes, CancellationToken deadline) =>
        RunAsync("open", volumes, deadline);

    /// <summary>Makes this host one of two writers, for a migration.</summary>
    public Task ShareAsync(IEnumerable<string> volumes, CancellationToken deadline) =>
        RunAsync("share", volumes, deadline);

    /// <summary>Gives them up. It fails while a process has one open.</summary>
    public Task CloseAsync(IEnumerable<string> volumes, CancellationToken deadline) =>
        RunAsync("close", volumes.Where(volume => Has(volume, "open") || IsShared(volume)), deadline);

    /// <summary>The same for a look, which must not fail for it. The next look or stop tries again.</summary>
    public async Task TryCloseAsync(IEnumerable<string> volumes, CancellationToken deadline)
    {
        try
        {
            await CloseAsync(volumes, deadline);
        }
        catch (ResourceActionException)
        {
            // Another process has one open.
        }
    }

    /// <summary>Whether this host has allowed a second writer, and has not yet taken that back.</summary>
    public bool IsShared(string volume) => Has(volume, "shared");

    private bool Has(string volume, string suffix) => File.Exists($"{folder}/{volume}.{suffix}");

    private async Task RunAsync(string verb, IEnumerable<string> volumes, CancellationToken deadline)
    {
        foreach (var volume in volumes)
        {
            if (!Has(volume, "hook"))
            {
                throw new ResourceActionException(
                    Outcome.FailedHere, $"no drbd:volume named {volume} runs on this node with promoted-by=guest");
            }

            await Shell.RunAsync(deadline, $"{folder}/{volume}.hook", verb);
        }
    }
}
