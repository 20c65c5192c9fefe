using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests.Laboratory;

public sealed class VirtualMachineTests : MachineTest
{
    private static readonly DiskSpec Data = new("DATA", 64);

    [Fact(Explicit = true)]
    public async Task Machines_Resumed_HaveNamesNetworksDisksAndTimeOfTheirOwn()
    {
        await using var lab = await StartLabAsync(Pair(Data));

        Assert.Equal("n1\n", await RunAsync(lab["n1"], "hostname"));
        Assert.Equal("n2\n", await RunAsync(lab["n2"], "hostname"));
        await RunAsync(lab["n1"], "ping", "-c1", "-W5", "10.20.1.2");
        await RunAsync(lab["n1"], "ping", "-c1", "-W5", "10.1.4.2");
        Assert.Equal($"{64 << 20}\n", await RunAsync(lab["n1"], "blockdev", "--getsize64", Data.Path));
        var time = DateTimeOffset.FromUnixTimeSeconds(long.Parse(await RunAsync(lab["n2"], "date", "+%s")));
        Assert.InRange(time, DateTimeOffset.UtcNow.AddMinutes(-1), DateTimeOffset.UtcNow.AddMinutes(1));
        // Twins that resume the same state must not draw the same random numbers.
        string[] draw = ["cat", "/proc/sys/kernel/random/uuid"];
        Assert.NotEqual(await RunAsync(lab["n1"], draw), await RunAsync(lab["n2"], draw));
    }

    [Fact(Explicit = true)]
    public async Task Machine_PowerCutAndBack_BootsWithWhatItHadSynced()
    {
        await using var lab = await StartLabAsync(Pair(Data));
        var machine = lab["n1"];
        var write = $"echo kept >/root/kept; echo disk >{Data.Path}; sync; echo lost >/run/lost";
        await RunAsync(machine, "sh", "-c", write);

        await machine.KillAsync(Cancellation);
        await EventuallyAsync(async () => !await machine.IsOnAsync(Cancellation), "n1 off");
        await machine.TurnOnAsync(Cancellation);

        Assert.Equal("kept\n", await RunAsync(machine, "cat", "/root/kept"));
        Assert.Equal("disk\n", await RunAsync(machine, "head", "-c5", Data.Path));
        Assert.NotEqual(0, (await machine.ExecuteAsync(["test", "-e", "/run/lost"], null, Cancellation)).ExitCode);
        await RunAsync(machine, "ping", "-c1", "-W5", "10.20.1.2");
    }

    private static async Task<string> RunAsync(Host host, params string[] line) =>
        (await host.ExecuteAsync(line, null, Cancellation)).EnsureSuccess().Output;
}
