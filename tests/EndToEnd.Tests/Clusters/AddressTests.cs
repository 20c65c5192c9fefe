using Microkernel.EndToEnd.MachineTests;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>Addresses of the real IPaddr2, while the host's network changes beneath them.</summary>
public sealed class AddressTests : ClusterTest
{
    [Fact]
    public async Task Address_TriedByHandOrMovedAfterItsRouteChanged_IsNeverOnTwoHosts()
    {
        await using var running = await StartClusterAsync();
        await TypeAsync("create resource front ocf:heartbeat:IPaddr2 ip=10.1.4.73 --disabled --wait");
        await TypeAsync("agent test front start --on vapp1");
        var second = await running.Observer.MkctlAsync("agent", "test", "front", "start", "--on", "vapp2");
        Assert.Contains("front is active on vapp1", second.Error, StringComparison.Ordinal);
        await TypeAsync("enable front --wait");
        await running.Lab["vapp1"].RunAsync("ip address add 10.1.4.74/25 dev service");

        await TypeAsync("move front vapp2 --wait");

        Assert.Empty(await running.Lab["vapp1"].RunAsync("ip -oneline address show to 10.1.4.73"));
        Assert.NotEmpty(await running.Lab["vapp2"].RunAsync("ip -oneline address show to 10.1.4.73"));

        async Task TypeAsync(string line) => (await running.Observer.MkctlAsync(line.Split(' '))).EnsureSuccess();
    }
}
