using System.Globalization;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Xen.Toolstack;

namespace Microkernel.Drivers.Xen.Domains;

/// <summary>Gives a running domain another size, and pauses it or lets it continue.</summary>
internal static class DomainChange
{
    /// <summary>What Xen refuses, as memory above maxmem, is a problem: a failure would restart the guest.</summary>
    public static async Task<ResourceResult> RunAsync(
        string resource, string name, DomainSettings settings, CancellationToken cancellationToken)
    {
        var domain = await DomainView.SettledAsync(name, cancellationToken);
        if (domain.Entry is not { IsOver: false } entry)
        {
            return domain.ToResult();
        }

        try
        {
            var changed = await ChangeAsync(name, entry, settings, cancellationToken);
            return changed with { Attributes = [.. changed.Attributes, ResourceProblem.Attribute(resource, null)] };
        }
        catch (ResourceActionException e)
        {
            var problem = new ResourceProblem(
                "MK-GUEST-STATE", $"{resource} keeps running without its new settings: {e.Message.TrimEnd('.')}.",
                $"Take the change back, or apply it: mkctl restart {resource}");
            return domain.ToResult() with { Attributes = [ResourceProblem.Attribute(resource, problem)] };
        }
    }

    private static async Task<ResourceResult> ChangeAsync(
        string name, DomainEntry entry, DomainSettings settings, CancellationToken cancellationToken)
    {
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
