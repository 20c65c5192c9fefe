using Microkernel.Driver.V1;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests.Md;

/// <summary>
/// The md driver on one machine, with a mirror of its disks a and b. The test gives the orders, and an etcd beside the
/// machine is the store.
/// </summary>
internal sealed class LocalMirror(Lab lab, MachineDriver driver) : IDisposable
{
    private const string Sysfs = "/sys/block/md_r0/md", Key = "/drivers/md/r0";
    private const int PatienceSeconds = 180;

    private static readonly Dictionary<string, string> Parameters = new()
    {
        ["device"] = "/dev/md_r0",
        ["level"] = "1",
        ["on.a.leg"] = "/dev/leg-a",
        ["on.b.leg"] = "/dev/leg-b",
        ["initialize"] = "if-empty",
    };

    private string _history = "";

    public static LabTopology Topology { get; } = new(
        [new(LabTopology.FirstRing, "10.20.1"), new(LabTopology.Service, "10.1.4")],
        [
            new("n1", 1, [LabTopology.FirstRing, LabTopology.Service]) { Machine = new([new("a", 20), new("b", 20)]) },
            new("store", 2, [LabTopology.FirstRing]),
        ]);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Boots a lab that is off; returns when the mirror runs and is whole.</summary>
    public static async Task<LocalMirror> CreateAsync(Lab lab)
    {
        EtcdService.Install(lab["store"], [lab["store"].Spec], Topology);
        MachineDriver.Install(lab["n1"], "md");
        new HostService(lab["n1"], "store").Install(
            ["socat", $"UNIX-LISTEN:{MachineDriver.CoreSocket},fork", "TCP:10.20.1.2:2379"]);
        await lab.TurnOnAsync(Cancellation);
        var mirror = new LocalMirror(
            lab, await MachineDriver.ActivateAsync(lab, lab["n1"], TimeSpan.FromMinutes(4), Cancellation));
        TestContext.Current.TestOutputHelper?.WriteLine(await mirror.RunAsync("uname -r"));
        await mirror.PlugAsync("a", "b");
        await mirror.DoAsync(ResourceAction.Start);
        await mirror.WholeAsync();
        return mirror;
    }

    public Task<string> RunAsync(string script) => lab["n1"].RunAsync(script);

    public Task<ExecuteResponse> TryAsync(ResourceAction action) =>
        driver.ActAsync(action, "md:array", Parameters, Cancellation, ("history", _history));

    public async Task DoAsync(params ResourceAction[] actions)
    {
        foreach (var action in actions)
        {
            var ended = await TryAsync(action);
            Assert.True(ended.Outcome == Outcome.Ok, $"{action}: {ended.Reason}");
        }
    }

    /// <summary>Lets the driver find these disks and no other.</summary>
    public Task PlugAsync(params string[] legs) => RunAsync($"""
        rm -f /dev/leg-*
        for leg in {string.Join(' ', legs)}; do ln -s $(readlink -e /dev/disk/by-id/virtio-$leg) /dev/leg-$leg; done
        """);

    public Task FailAsync(string leg) => RunAsync($"""
        disk=$(basename $(readlink /dev/leg-{leg}))
        rm /dev/leg-{leg}
        echo faulty >{Sysfs}/dev-$disk/state
        """);

    public Task WriteAsync(string text) =>
        RunAsync($"echo {text} | dd of=/dev/md_r0 bs=4096 conv=sync,nocreat oflag=direct,dsync status=none");

    /// <summary>Asserts what a disk has where <see cref="WriteAsync"/> writes.</summary>
    public async Task AssertHasAsync(string leg, string text) => Assert.Equal($"{text}\n", await RunAsync(
        $@"dd if=/dev/disk/by-id/virtio-{leg} bs=4096 skip=1024 count=1 iflag=direct status=none | tr -d '\0'"));

    // etcdctl ends the value with a newline.
    public Task BackUpAsync() =>
        lab["store"].RunAsync($"etcdctl get --print-value-only {Key} | head -c -1 >/run/backup");

    public async Task RestoreAsync(string history)
    {
        await lab["store"].RunAsync($"etcdctl put {Key} </run/backup");
        _history = history;
    }

    /// <summary>Waits until the driver reports a text, or both legs as current; returns the report.</summary>
    public async Task<string> ReportAsync(string text)
    {
        var report = "";
        await Eventually.TrueAsync(
            async () =>
            {
                var seen = await TryAsync(ResourceAction.Monitor);
                report = string.Join('\n', seen.Attributes.Select(one => one.Value));
                return report.Contains(text, StringComparison.Ordinal)
                    || report.Contains(" 1 a b", StringComparison.Ordinal);
            },
            $"a report with \"{text}\"", PatienceSeconds);
        return report;
    }

    public Task WholeAsync() => ReportAsync(" 1 a b");

    public void Dispose() => driver.Dispose();
}
