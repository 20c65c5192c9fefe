using System.Net;

namespace Microkernel.Drivers.Ocf.Tests.Network;

public sealed class NetworkdOverrideTests
{
    [Theory]
    [InlineData("Address=192.0.2.1/24", false, true)]
    [InlineData("KeepConfiguration = no", false, false)]
    [InlineData("DHCP=yes", true, false)]
    public void Link_OfAnAddress_KeepsItUnlessTheHostDecidesThat(string setting, bool hasLease, bool isWritten)
    {
        using var folder = new TestFolder();
        folder.Script("netif/state", "");
        folder.Script("netif/links/1", $"NETWORK_FILE={folder.Script("lan.network", $"[Network]\n{setting}\n")}\n");
        folder.Script(hasLease ? "netif/leases/1" : "netif/leases/2", "");

        NetworkdOverride.Write(new(IPAddress.Parse("192.0.2.7"), "lo"), folder.Path);

        Assert.Equal(isWritten, File.Exists(folder.File("network/lan.network.d/00-microkernel.conf")));
    }
}
