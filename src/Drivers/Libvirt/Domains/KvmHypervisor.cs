using System.Diagnostics;
using System.Globalization;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Runs each guest as a QEMU process, with KVM or an emulated CPU.</summary>
internal sealed class KvmHypervisor() : Hypervisor("qemu")
{
    /// <summary>ESRCH.</summary>
    private const int NoProcess = 3;

    public override bool CanAccelerate => File.Exists("/dev/kvm");

    protected override string DefinitionFolder => "/etc/libvirt/qemu";

    public override string DefinitionOf(GuestSpec guest, GuestFiles files) =>
        guest.IsEmulated || CanAccelerate
            ? DomainXml.ForKvm(guest, files)
            : throw new ResourceActionException(
                Outcome.FailedHere,
                "there is no /dev/kvm: enable virtualization in the firmware, or set accelerator=tcg");

    /// <summary>Reads "MemTotal: 16318480 kB".</summary>
    public override Task<long> MemoryMiBAsync(CancellationToken deadline) => Task.FromResult(
        long.Parse(File.ReadLines("/proc/meminfo").First().Split(' ')[^2], CultureInfo.InvariantCulture) >> 10);

    public override Task<bool> HasAsync(GuestProcess process, CancellationToken deadline) =>
        Task.FromResult(Find(process) is not null);

    public override async Task<bool> TryAnnounceSizeAsync(string guest, string device, long bytes, TimeSpan patience) =>
        await TryVirshAsync(patience, "blockresize", guest, device, $"{bytes}B") is not null;

    public override string[] MigrationThrough(string socket) => ["--auto-converge", .. base.MigrationThrough(socket)];

    /// <summary>libvirt does that by itself when the connection ends.</summary>
    public override Task CancelSendingAsync(GuestProcess process, CancellationToken deadline) => Task.CompletedTask;

    protected override Task KillAsync(GuestProcess process, TimeSpan patience, CancellationToken deadline)
    {
        try
        {
            using var qemu = Find(process) is { } id ? Process.GetProcessById(id) : null;
            qemu?.Kill();
        }
        catch (ArgumentException)
        {
            // It has just ended.
        }

        return Task.CompletedTask;
    }

    /// <summary>A copy of the guest has the same name and UUID, but runs from other disks.</summary>
    private static bool IsOurs(GuestProcess process, string commandLine) =>
        commandLine.Contains($"\0-uuid\0{process.Id}\0", StringComparison.Ordinal)
        && commandLine.Contains(VolumeHooks.DeviceOf(""), StringComparison.Ordinal);

    private static int? Find(GuestProcess process)
    {
        try
        {
            var file = $"/run/libvirt/qemu/{process.Name}.pid";
            return File.Exists(file) && int.TryParse(File.ReadAllText(file), out var id)
                && IsOurs(process, File.ReadAllText($"/proc/{id}/cmdline"))
                ? id
                : null;
        }
        catch (IOException e) when (e is FileNotFoundException or DirectoryNotFoundException or { HResult: NoProcess })
        {
            return null;
        }
    }
}
