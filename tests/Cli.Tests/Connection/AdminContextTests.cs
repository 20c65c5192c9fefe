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
    [InlineData("10.9.0.1:7400", "/etc/microkernel/pki", true)]
    [InlineData("node1", "/etc/microkernel/pki", false)]
    [InlineData("10.0.0.1:7400", "/root/other-cluster", false)]
    public void LeadsHere_OnlyWithThisHostsAdministratorAndAddresses(string servers, string pki, bool expected)
    {
        using var folder = new TestFolder();
        var settings = folder.File("microkerneld.yaml");
        File.WriteAllText(settings, "node: n1\ninitial-cluster:\n- n1=1@10.9.0.1:7400\n- n2=2@10.0.0.2:7400\n");
        var context = new ClusterTarget(
            ServerAddress.ParseList(servers, "servers"),
            new ClientCredentials($"{pki}/ca.crt", $"{pki}/admin.crt", $"{pki}/admin.key"));

        Assert.Equal(
            expected,
            AdminContext.LeadsHere(
                context, () => [IPAddress.Parse("10.0.0.1"), IPAddress.Parse("10.0.1.1")], settings));
    }
}
