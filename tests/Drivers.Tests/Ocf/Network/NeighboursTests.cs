using Microkernel.Drivers.Ocf;

namespace Microkernel.Drivers.Ocf.Tests.Network;

public sealed class NeighboursTests
{
    private const string Table = """
        10.1.4.1 dev eth0 lladdr 12:34:56:78:9a:bc router REACHABLE
        10.1.4.7 dev eth0 lladdr 52:54:00:00:00:07 REACHABLE
        10.1.4.8 dev eth0 lladdr 12:34:56:78:9a:bc REACHABLE
        10.1.4.9 dev eth0 INCOMPLETE
        10.1.4.10 dev eth0 lladdr 52:54:00:00:00:0a STALE
        """;

    [Theory]
    [InlineData("10.1.4.1", "12:34:56:78:9a:bc")]
    [InlineData("10.1.4.7", "52:54:00:00:00:07")]
    [InlineData("10.1.4.8", null)]
    [InlineData("10.1.4.9", null)]
    [InlineData("10.1.4.10", null)]
    public void Address_HasAnOwner_IfAMachineHasJustAnsweredForItself(string address, string? owner) =>
        Assert.Equal(owner, Neighbours.OwnersIn(Table, [address], routers: ["10.1.4.1"]).GetValueOrDefault(address));
}
