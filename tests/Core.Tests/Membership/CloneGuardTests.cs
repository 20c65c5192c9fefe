using System.Net;
using Microkernel.Core.Rejoining;

namespace Microkernel.Core.Tests.Membership;

public sealed class CloneGuardTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    [Theory]
    [InlineData("original", "10.0.0.1", true)]
    [InlineData("replaced", "10.0.0.1", true)]
    [InlineData("original", "10.9.9.9", true)]
    [InlineData("cloned", "10.9.9.9", false)]
    public void Host_IsAdmitted_WithTheNodesAddressOrItsCard(string card, string address, bool isAdmitted)
    {
        Assert.True(Admits("original", "10.0.0.1"));

        Assert.Equal(isAdmitted, Admits(card, address));
    }

    [Fact]
    public void Container_BehindATranslatedAddress_IsAlwaysAdmitted() =>
        Assert.True(Admits("first", "172.17.0.2") && Admits("second", "172.17.0.3"));

    public void Dispose() => File.Delete(_file);

    /// <summary>Each host also has a bridge, which a clone has too.</summary>
    private bool Admits(string card, string address) => CloneGuard.Admits(
        _file, [IPAddress.Parse("10.0.0.1")],
        [new(card, [IPAddress.Parse(address)]), new("bridge", [IPAddress.Parse("192.168.122.1")])]);
}
