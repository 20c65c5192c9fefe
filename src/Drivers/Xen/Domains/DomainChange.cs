using System.Globalization;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Xen.Toolstack;

namespace Microkernel.Drivers.Xen.Domains;

/// <summary>Gives a running domain another size, and pauses it or lets it continue.</summary>
internal static class DomainChange
{
    /// <exception cref="ResourceActionException">Xen does not do it: memory above maxmem of its file, for
    /// one.</exception>
    public static async Task<ResourceResult> RunAsync(
        string name, DomainSettings settings, CancellationToken cancellationToken)
    {
        var domain = await DomainView.SettledAsync(name, cancellationToken);
        if (domain.Entry is not { IsOver: false } entry)
        {
            return domain.ToResult();
        }

        var wanted = await DomainConfiguration.ReadAsync(settings, cancellationToken);
        if (wanted.MemoryMiB != entry.MemoryMiB)
        {
            await Xl.Tool.RunAsync(
                cancellationToken, "mem-set", name, wanted.MemoryMiB.ToString(CultureInfo.InvariantCulture));
        }

        if (wanted.Vcpus != entry.Vcpus)
        {
            // A start lets a guest have more processors than the host, too.
            await Xl.Tool.RunAsync(
                cancellationToken, "vcpu-set", "--ignore-host", name,
                wanted.Vcpus.ToString(CultureInfo.InvariantCulture));
        }

        if (settings.Paused != entry.IsPaused)
        {
            await Xl.Tool.RunAsync(cancellationToken, settings.Paused ? "pause" : "unpause", name);
        }

        // A guest gives its memory back little by little.
        return (await DomainView.OfAsync(name, cancellationToken)).ToResult() with { Utilization = wanted.Needs };
    }
}
