using System.Diagnostics;
using System.Globalization;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Runs each guest as a QEMU process, with KVM or an emulated CPU.</summary>
internal sealed class KvmHypervisor() : Hypervisor("qemu")
{
    public override bool CanAccelerate => File.Exists("/dev/kvm");

    protected override string DefinitionFolder => "/etc/libvirt/qemu";

    public override string DefinitionOf(GuestSpec guest, GuestFiles files, IReadOnlyList<string> images) =>
        guest.IsEmulated || CanAccelerate
            ? DomainXml.ForKvm(guest, files, images)
            : throw new ResourceActionException(
                Outcome.FailedHere,
                "there is no /dev/kvm: enable virtualization in the firmware, or set accelerator=tcg");

    /// <summary>Reads "MemTotal: 16318480 kB".</summary>
    public override Task<long> MemoryMiBAsync(CancellationToken deadline) => Task.FromResult(
        long.Parse(File.ReadLines("/proc/meminfo").First().Split(' ')[^2], CultureInfo.InvariantCulture) >> 10);

    public override Task<bool> HasAsync(GuestProcess process, CancellationToken deadline) =>
        Task.FromResult(QemuProcess.Find(process) is not null);

    public override Task<bool> CanReachAsync(string path) => LibvirtUsers.QemuCanReachAsync(path);

    public override async Task<bool> TryAnnounceSizeAsync(string guest, string device, long bytes, TimeSpan patience) =>
        await TryVirshAsync(patience, "blockresize", guest, device, $"{bytes}B") is not null;

    public override string[] MigrationThrough(string socket) => ["--auto-converge", .. base.MigrationThrough(socket)];

    /// <summary>libvirt does that by itself when the connection ends.</summary>
    public override Task CancelSendingAsync(GuestProcess process, CancellationToken deadline) => Task.CompletedTask;

    protected override Task KillAsync(GuestProcess process, TimeSpan patience, CancellationToken deadline)
    {
        try
        {
            using var qemu = QemuProcess.Find(process) is { } found ? Process.GetProcessById(found.Id) : null;
            qemu?.Kill();
        }
        catch (ArgumentException)
        {
            // It has just ended.
        }

        return Task.CompletedTask;
    }
}
