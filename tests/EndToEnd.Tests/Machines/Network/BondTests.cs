using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Tests;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests.Network;

/// <summary>A bond of a real kernel whose links are pulled under traffic.</summary>
public sealed class BondTests : MachineTest
{
    private const string First = "link0", Second = "link1", Address = "10.30.9.1";

    // A neighbour with both networks in one switch; the driver is given orders over the ring.
    private static readonly LabTopology Topology = new(
        [new(LabTopology.FirstRing, "10.20.1"), new(First, "10.30.1"), new(Second, "10.30.2")],
        [
            new("n1", 1, [LabTopology.FirstRing, First, Second]) { Machine = new MachineSpec() },
            new("peer", 2, [First, Second]),
        ]);

    private static readonly (string, string)[] Bond =
    [
        ("ports", $"{First},{Second}"), ("primary", First), ("miimon", "100ms"),
        ("addresses", $"{Address}/24,10.30.1.1/24,10.30.2.1/24"),
    ];

    [Fact(Explicit = true)]
    public async Task ActiveLink_PulledUnderTraffic_TheOtherTakesOver()
    {
        Assert.SkipWhen(ClusterPrograms.Missing() is not null, ClusterPrograms.Missing() ?? "");
        await using var lab = await TestLab.StartAsync(Topology);
        RemoteDriver.Install(lab["n1"], "bonding");
        await lab.TurnOnAsync(Cancellation);
        await lab["peer"].RunAsync($"""
            ip link add switch type bridge
            ip link set {First} master switch
            ip link set {Second} master switch
            ip address add 10.30.9.2/24 dev switch
            ip link set switch up
            """);
        using var driver = await ConnectAsync(lab);

        var started = await ActAsync(driver, ResourceAction.Start);
        Assert.Equal((Outcome.Ok, "2"), (started.Outcome, Links(started)));
        await EventuallyAsync(() => AnswersAsync(lab["peer"]), "the bond carries traffic");
        var ping = new PingLog(lab["peer"], Address);
        await ping.StartAsync();

        await lab.Links.UnplugAsync("n1", First);
        await EventuallyAsync(
            async () => Links(await ActAsync(driver, ResourceAction.Monitor)) == "1", "one link is left");
        await EventuallyAsync(() => AnswersAsync(lab["peer"]), "the other link carries the traffic");
        await lab.Links.PlugAsync("n1", First);
        await EventuallyAsync(async () => Links(await ActAsync(driver, ResourceAction.Monitor)) == "2", "both links");

        TestContext.Current.TestOutputHelper?.WriteLine(await ping.StopAsync(Cancellation));
        Assert.Equal(Outcome.Ok, (await ActAsync(driver, ResourceAction.Stop)).Outcome);
    }

    private static async Task<RemoteDriver> ConnectAsync(Lab lab)
    {
        RemoteDriver? driver = null;
        await EventuallyAsync(
            async () =>
            {
                try
                {
                    driver = await RemoteDriver.ConnectAsync(lab, "10.20.1.1", Cancellation);
                    return true;
                }
                catch (RpcException)
                {
                    return false;
                }
            },
            "the driver answers");
        return driver!;
    }

    private static Task<ExecuteResponse> ActAsync(RemoteDriver driver, ResourceAction action) =>
        driver.ActAsync("bonding:bond", "bond0", action, Patience, Cancellation, Bond);

    private static string? Links(ExecuteResponse response) =>
        response.Attributes.FirstOrDefault(attribute => attribute.Name == "links-bond0")?.Value;

    private static async Task<bool> AnswersAsync(Host peer) =>
        (await peer.ExecuteAsync(["ping", "-c1", "-W1", Address], null, Cancellation)).ExitCode == 0;
}
