using System.Diagnostics.Metrics;
using System.Globalization;
using Microkernel.Drivers.Libvirt.Backups;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Measures KVM guests from /proc and /sys, so that a scrape needs nothing of libvirt.</summary>
internal sealed class GuestMetrics(Func<IEnumerable<GuestSpec>> running, GuestBackupRunner backups)
{
    private const double TicksPerSecond = 100, SectorBytes = 512;

    private static readonly Meter Meter = new("Microkernel.Drivers.Libvirt");

    public void Observe()
    {
        // Labels: guest.
        Gauge("microkernel_guest_memory_bytes", "Memory of the guest.", (_, qemu) => (long)qemu.MemoryMiB << 20);
        // Labels: guest.
        Gauge("microkernel_guest_vcpus", "Virtual CPUs of the guest.", (_, qemu) => qemu.Cpus);
        // Labels: guest.
        Gauge("microkernel_guest_last_backup_timestamp_seconds", "Time of the guest's newest scheduled backup.",
            (guest, _) => backups.NewestOf(guest.Name)?.ToUnixTimeSeconds());
        // Labels: guest.
        Counter("microkernel_guest_cpu_seconds_total", "CPU time of the guest's process on the node.",
            (_, qemu) => SumOf($"/proc/{qemu.Id}/stat", 13, 14) / TicksPerSecond);
        // Labels: guest.
        Counter("microkernel_guest_disk_read_bytes_total", "Read from the guest's disks on the node.",
            (guest, _) => guest.Disks.Sum(disk => SumOf($"{VolumeHooks.SysfsOf(disk)}/stat", 2)) * SectorBytes);
        // Labels: guest.
        Counter("microkernel_guest_disk_written_bytes_total", "Written to the guest's disks on the node.",
            (guest, _) => guest.Disks.Sum(disk => SumOf($"{VolumeHooks.SysfsOf(disk)}/stat", 6)) * SectorBytes);
        // Labels: guest.
        Counter("microkernel_guest_network_received_bytes_total", "Received by the guest's network cards.",
            (_, qemu) => TapsOf(qemu).Sum(tap => SumOf($"/sys/class/net/{tap}/statistics/tx_bytes", 0)));
        // Labels: guest.
        Counter("microkernel_guest_network_sent_bytes_total", "Sent by the guest's network cards.",
            (_, qemu) => TapsOf(qemu).Sum(tap => SumOf($"/sys/class/net/{tap}/statistics/rx_bytes", 0)));
    }

    private static double SumOf(string file, params int[] columns)
    {
        var fields = File.ReadAllText(file).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return columns.Sum(column => double.Parse(fields[column], CultureInfo.InvariantCulture));
    }

    private static IEnumerable<string> TapsOf(QemuProcess qemu) => new DirectoryInfo($"/proc/{qemu.Id}/fd").GetFiles()
        .Where(descriptor => descriptor.LinkTarget == "/dev/net/tun")
        .SelectMany(descriptor => File.ReadAllLines($"/proc/{qemu.Id}/fdinfo/{descriptor.Name}"))
        .Where(line => line.StartsWith("iff:", StringComparison.Ordinal)).Select(line => line[4..].Trim()).Distinct();

    private void Gauge(string name, string help, Func<GuestSpec, QemuProcess, double?> measure) =>
        Meter.CreateObservableGauge(name, () => running().SelectMany(one => Of(one, measure)), description: help);

    private void Counter(string name, string help, Func<GuestSpec, QemuProcess, double?> measure) =>
        Meter.CreateObservableCounter(name, () => running().SelectMany(one => Of(one, measure)), description: help);

    private static Measurement<double>[] Of(GuestSpec guest, Func<GuestSpec, QemuProcess, double?> measure)
    {
        try
        {
            return QemuProcess.Find(guest.Process) is { } qemu && measure(guest, qemu) is { } value
                ? [new(value, KeyValuePair.Create("guest", (object?)guest.Name))]
                : [];
        }
        catch (IOException)
        {
            // It has just ended.
            return [];
        }
    }
}
