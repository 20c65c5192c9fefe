using System.Net;
using Microkernel.Cli.Bootstrap;
using Microkernel.Cli.Connection;

namespace Microkernel.Cli.Tests.Connection;

public sealed class AdminContextTests
{
    [Theory]
    [InlineData("10.0.0.1:7400,10.0.1.1:7400", "/etc/microkernel/pki", true)]
    [InlineData("10.0.0.1:7400,10.0.0.2:7400", "/etc/microkernel/pki", false)]
    [InlineData("10.0.0.1:7401", "/etc/microkernel/pki", false)]
    [InlineData("node1", "/etc/microkernel/pki", false)]
    [InlineData("10.0.0.1:7400", "/root/other-cluster", false)]
    public void LeadsHere_OnlyWithThisHostsAdministratorAndAddresses(string servers, string pki, bool expected)
    {
        var context = new ClusterTarget(
            ServerAddress.ParseList(servers, "servers"),
            new ClientCredentials($"{pki}/ca.crt", $"{pki}/admin.crt", $"{pki}/admin.key"));

        Assert.Equal(
            expected,
            AdminContext.LeadsHere(context, () => [IPAddress.Parse("10.0.0.1"), IPAddress.Parse("10.0.1.1")]));
    }
}
