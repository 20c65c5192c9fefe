using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Tests;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests.SelfFencing;

/// <summary>The core feeds the kernel's softdog, which resets the machine when it does not.</summary>
public sealed class WatchdogTests : MachineTest
{
    private const string Settings = "watchdog: /dev/watchdog\nwatchdog-timeout: 30s\n";
    private static readonly LabTopology Alone = new(
        [new(LabTopology.FirstRing, "10.20.1")],
        [new("n1", 1, [LabTopology.FirstRing]) { Machine = new MachineSpec() }]);

    [Fact(Explicit = true)]
    public async Task Core_HangsWhenTheWatchdogIsArmed_MachineIsReset()
    {
        await using var lab = await TestLab.StartAsync(Alone);
        var cluster = Cluster.Install(lab, new() { CoreSettings = Settings }, Cancellation);
        var node = cluster["n1"];
        new HostService(node.Host, "a-softdog").Install(["modprobe", "softdog"]);
        await cluster.FormAsync();
        await EventuallyAsync(
            async () => await ReadAsync(node.Host, "/sys/class/watchdog/watchdog0/state") == "active", "it is armed");
        var boot = await ReadAsync(node.Host, "/proc/sys/kernel/random/boot_id");

        // Longer than it waits: it is fed.
        await Task.Delay(TimeSpan.FromSeconds(40), Cancellation);
        Assert.Equal(boot, await ReadAsync(node.Host, "/proc/sys/kernel/random/boot_id"));

        await node.Host.ExecuteAsync(
            ["sh", "-c", "kill -STOP $(cat /run/services/microkerneld.pid)"], null, Cancellation);

        await EventuallyAsync(
            async () => await ReadAsync(node.Host, "/proc/sys/kernel/random/boot_id") is { Length: > 0 } now
                && now != boot,
            "the machine has booted anew");
    }

    /// <summary>Linux can carry the permission to stop the timer over from one holder to the next.</summary>
    [Fact(Explicit = true)]
    public async Task Core_IsKilledAfterAnEarlierOneDisarmed_TheWatchdogKeepsRunning()
    {
        await using var lab = await TestLab.StartAsync(Alone);
        var cluster = Cluster.Install(lab, new() { CoreSettings = Settings }, Cancellation);
        var host = cluster["n1"].Host;
        new HostService(host, "a-softdog").Install(["modprobe", "softdog"]);
        var core = new HostService(host, "microkerneld");
        Task BecomesAsync(string state) => EventuallyAsync(
            async () => await ReadAsync(host, "/sys/class/watchdog/watchdog0/state") == state, $"it is {state}");
        await cluster.FormAsync();
        await BecomesAsync("active");
        await core.StopAsync(Cancellation);
        await BecomesAsync("inactive");
        await core.StartAsync(Cancellation);
        await BecomesAsync("active");

        await host.ExecuteAsync(["sh", "-c", "kill -KILL $(cat /run/services/microkerneld.pid)"], null, Cancellation);

        await EventuallyAsync(
            async () => (await host.ExecuteAsync(["dmesg"], null, Cancellation)).Output
                .Contains("watchdog did not stop", StringComparison.Ordinal),
            "the kernel keeps the timer running");
    }

    private static async Task<string> ReadAsync(Host host, string file)
    {
        try
        {
            return (await host.ExecuteAsync(["cat", file], TimeSpan.FromSeconds(10), Cancellation)).Output.Trim();
        }
        catch (Exception e) when (e is TimeoutException or IOException)
        {
            // It is being reset.
            return "";
        }
    }
}
