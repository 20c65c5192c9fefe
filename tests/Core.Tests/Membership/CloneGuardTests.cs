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

    [Theory]
    [InlineData("00112233-4455-6677-8899-aabbccddeeff", true)]
    [InlineData("33221100-5544-7766-8899-aabbccddeeff", true)]
    [InlineData("7c9e6679-7425-40de-944b-e07fc1f90ae7", false)]
    [InlineData(null, true)]
    public void Host_WithTheSameAddressAndCard_IsACloneIfItIsAnotherMachine(string? uuid, bool isAdmitted)
    {
        Assert.True(Admits("original", "10.0.0.1", "00112233-4455-6677-8899-aabbccddeeff"));

        Assert.Equal(isAdmitted, Admits("original", "10.0.0.1", uuid));
    }

    [Fact]
    public void Container_BehindATranslatedAddress_IsAlwaysAdmitted() =>
        Assert.True(Admits("first", "172.17.0.2") && Admits("second", "172.17.0.3"));

    public void Dispose() => File.Delete(_file);

    /// <summary>Each host also has a bridge, which a clone has too.</summary>
    private bool Admits(string card, string address, string? uuid = null) => CloneGuard.Admits(
        _file, [IPAddress.Parse("10.0.0.1")],
        [new(card, [IPAddress.Parse(address)]), new("bridge", [IPAddress.Parse("192.168.122.1")])],
        uuid is null ? null : Guid.Parse(uuid));
}
