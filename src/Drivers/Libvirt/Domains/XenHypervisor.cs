using System.Globalization;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Runs each guest as an HVM domain of Xen.</summary>
internal sealed class XenHypervisor() : Hypervisor("xen")
{
    private const string FeaturesFile = "/sys/hypervisor/properties/features";

    /// <summary>XENFEAT_dom0. Unlike /proc/xen, it is there before Xen's services have started.</summary>
    private const int Dom0Feature = 1 << 11;

    private static readonly HostTool Xl = new("xl", "xen-utils-common", TimeSpan.FromMinutes(2));
    private static readonly HostTool Pkill = new("pkill", "procps", TimeSpan.FromMinutes(2));
    private static readonly TimeSpan LookupPatience = TimeSpan.FromSeconds(10);

    public static bool IsDom0 => File.Exists(FeaturesFile)
        && (Convert.ToInt64(File.ReadAllText(FeaturesFile).Trim(), 16) & Dom0Feature) != 0;

    protected override string DefinitionFolder => "/etc/libvirt/libxl";

    public override string DefinitionOf(GuestSpec guest, GuestFiles files, IReadOnlyList<string> images) =>
        guest.Machine.HasState
            ? throw new ResourceActionException(Outcome.FailedHere, "UEFI and a TPM need KVM, and this host runs Xen")
            : DomainXml.ForXen(guest, files, hasIso: images.Contains(guest.Iso));

    /// <summary>libvirt takes memory from dom0 for its guests, unless Xen's command line sets dom0's share.</summary>
    public override async Task<long> MemoryMiBAsync(CancellationToken deadline)
    {
        var totalMiB = long.Parse(await Xl.RunAsync(deadline, "info", "total_memory"), CultureInfo.InvariantCulture);
        return (await Xl.RunAsync(deadline, "info", "xen_commandline")).Contains("dom0_mem=", StringComparison.Ordinal)
            ? totalMiB - (await ListAsync(deadline)).First(domain => domain.Number == 0).MemoryMiB
            : totalMiB;
    }

    /// <summary>While a guest reboots, libvirt replaces its domain, and for a moment Xen has none.</summary>
    public override async Task<bool> HasAsync(GuestProcess process, CancellationToken deadline) =>
        await FindAsync(process, deadline) is not null
        || (await TryVirshAsync(LookupPatience, "list", "--all", "--transient", "--uuid") ?? "")
            .Contains($"{process.Id}", StringComparison.Ordinal);

    /// <summary>If a migration breaks off in its last step, libvirt calls the suspended source "running".</summary>
    public override async Task<string?> StateAsync(
        GuestProcess process, TimeSpan patience, CancellationToken deadline) =>
        await FindAsync(process, deadline) is { IsSuspended: true }
            ? DomainAgent.Suspended
            : await base.StateAsync(process, patience, deadline);

    /// <summary>Xen's block backend does that by itself, at the guest's next request.</summary>
    public override Task<bool> TryAnnounceSizeAsync(string guest, string device, long bytes, TimeSpan patience) =>
        Task.FromResult(true);

    /// <summary>
    /// When its connection ends, libvirt stops reading from Xen's sender but keeps waiting for it. On SIGTERM the
    /// sender gives up and leaves the guest as it was.
    /// </summary>
    public override async Task CancelSendingAsync(GuestProcess process, CancellationToken deadline)
    {
        if (await FindAsync(process, deadline) is { } domain)
        {
            await Pkill.TryRunAsync(
                deadline, "--full", $"^[^ ]*/libxl-save-helper --save-domain [^ ]+ [^ ]+ {domain.Number} ");
        }
    }

    /// <summary>libvirt can hang for good while it receives a guest, and then serves no other guest either.</summary>
    public override async Task CancelReceivingAsync(GuestProcess process, TimeSpan patience, CancellationToken deadline)
    {
        if (await TryVirshAsync(patience, "list", "--uuid") is null)
        {
            await RestartLibvirtAsync(deadline);
        }

        await PowerOffAsync(process, patience, deadline);
    }

    /// <summary>
    /// After a migration that broke off, libvirt keeps the guest listed and locked until its daemon ends, and refuses
    /// to start it.
    /// </summary>
    protected override async Task KillAsync(GuestProcess process, TimeSpan patience, CancellationToken deadline)
    {
        if (await FindAsync(process, deadline) is { } domain)
        {
            await Xl.TryRunAsync(deadline, "destroy", $"{domain.Number}");
            await WaitForEndAsync(process, patience, deadline);
        }

        if (await FindAsync(process, deadline) is null && await HasAsync(process, deadline))
        {
            await RestartLibvirtAsync(deadline);
        }
    }

    /// <summary>systemd starts the killed daemon again, and the guests keep running.</summary>
    private static async Task RestartLibvirtAsync(CancellationToken deadline)
    {
        var daemon = File.Exists("/run/virtxend.pid") ? "virtxend" : "libvirtd";
        await Pkill.TryRunAsync(deadline, "-KILL", "--pidfile", $"/run/{daemon}.pid", "--exact", daemon);
    }

    private static async Task<XenDomain?> FindAsync(GuestProcess process, CancellationToken deadline) =>
        (await ListAsync(deadline)).FirstOrDefault(domain => domain.Id == process.Id && !domain.IsDying);

    private static async Task<IEnumerable<XenDomain>> ListAsync(CancellationToken deadline) =>
        XenDomain.Parse(await Xl.RunAsync(deadline, "list", "-v"));
}
