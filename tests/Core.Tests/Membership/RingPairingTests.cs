using System.Net;
using Microkernel.Api.Members;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Tests.Membership;

public sealed class RingPairingTests
{
    private static readonly IPNetwork[] Networks =
        [IPNetwork.Parse("10.0.0.0/8"), IPNetwork.Parse("10.20.1.0/24"), IPNetwork.Parse("10.20.2.0/24")];

    [Theory]
    [InlineData("10.20.2.2 10.20.1.2", true, "10.20.1.1+10.20.1.2 10.20.2.1+10.20.2.2")]
    [InlineData("10.20.2.2 10.20.1.2", false, "10.20.1.1+10.20.1.2 10.20.2.1+10.20.2.2")]
    [InlineData("10.20.1.2 172.18.0.1", true, "10.20.1.1+10.20.1.2")]
    [InlineData("10.20.1.2 172.18.0.1", false, "10.20.1.1+10.20.1.2 10.20.2.1+172.18.0.1")]
    [InlineData("192.0.2.7", true, "10.20.1.1+192.0.2.7")]
    public void SecondHost_IsPairedByNetworkAndOtherwiseInTheChosenOrder(string own, bool areDetected, string expected)
    {
        var rings = RingAddressAllocator.WithMember(
            ClusterSnapshot.Empty, [Member("n1=1", "10.20.1.1 10.20.2.1")], Member("n2=2", own),
            new RingPairing(Networks, areDetected), port: 7401, DateTimeOffset.UnixEpoch);

        Assert.Equal(
            expected.Split(' '),
            rings.Select(ring => string.Join('+', ring.Ring.Addresses.Select(one => one.Address))));
    }

    private static ClusterMember Member(string name, string hosts) =>
        ClusterMember.Parse($"{name}@{string.Join(',', hosts.Split(' ').Select(host => $"{host}:7400"))}");
}
