using System.Diagnostics;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Libvirt.Tests;

/// <summary>A measurement, for an idle machine. Each side has a new repository, and reads the disk uncached.</summary>
public sealed class BackupSpeedTests(LibvirtHost host) : IClassFixture<LibvirtHost>
{
    private const string Restic = "sh repositories/nas/restic";

    [Fact(Explicit = true)]
    public async Task Backup_OfARunningGuest_TakesLittleLongerThanPlainRestic()
    {
        var guest = await host.DeclareAsync("large", LibvirtHost.Obedient);
        await host.RunAsync("""
            head -c 2040M /dev/urandom >>large.disk; head -c 1536M /dev/urandom | base64 -w0 >>large.disk
            truncate -s 8G large.disk; sync large.disk; losetup --set-capacity $(readlink large.copy)
            """);
        await host.DoAsync(guest, ResourceAction.Start);
        await host.BootedAsync("large", times: 1);

        var plain = await MeasureAsync("plain restic", () => host.RunAsync($"{Restic} backup --quiet large.disk"));
        var ours = await MeasureAsync("the driver", async () =>
        {
            await host.DoAsync(guest, ResourceAction.Notify, 60, "command=admin-backup", "directory=nas:");
            await host.ReportsAsync("backup:large", " done ");
        });

        Assert.InRange(ours / plain, 0, 1.2);
    }

    private async Task<TimeSpan> MeasureAsync(string name, Func<Task> backUp)
    {
        await host.RunAsync("rm -rf target; dd if=large.disk iflag=nocache count=0");
        await host.CreateRepositoryAsync();
        var begun = Stopwatch.GetTimestamp();
        await backUp();
        var time = Stopwatch.GetElapsedTime(begun);
        var size = await host.RunAsync("du -sm target | cut -f1");
        TestContext.Current.TestOutputHelper?.WriteLine($"{name}: {time.TotalSeconds:F1} s, {size} MiB");
        return time;
    }
}
