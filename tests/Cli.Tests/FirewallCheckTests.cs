using Microkernel.Cli.Doctor;

namespace Microkernel.Cli.Tests;

public sealed class FirewallCheckTests
{
    [Theory]
    [InlineData(
        "public (active)\n  services: ssh\n  ports: 17400/tcp\n", "",
        "firewall-cmd --permanent --add-port=7400/tcp --add-port=5405/udp && firewall-cmd --reload")]
    [InlineData("public (active)\n  services: microkernel ssh\n", "", "")]
    [InlineData("", "Status: active\n\n7400/tcp   ALLOW   Anywhere\n", "ufw allow 5405/udp")]
    [InlineData("", "Status: active\n\n7400   ALLOW   Anywhere\n5405/udp   ALLOW   Anywhere\n", "")]
    public void ActiveFirewall_GetsTheCommandThatOpensWhatIsClosed(string firewalld, string ufw, string remedy) =>
        Assert.Equal(remedy, FirewallCheck.Judge(firewalld, ufw, 7400).Single().Remedy);

    [Theory]
    [InlineData("drbd:pool", "17000/tcp", "ufw allow 17000:17399/tcp")]
    [InlineData("drbd:pool", "16000:18000/tcp", "")]
    [InlineData("libvirt:domain", "7420:7439/udp", "ufw allow 7420:7439/tcp")]
    [InlineData("etcd:gateway", "8008", "ufw allow 5433/tcp && ufw allow 8009/tcp")]
    [InlineData("etcd:gateway", "5433,8009/tcp", "")]
    public void ActiveFirewall_MustOpenThePortsOfResourcesToo(string agent, string open, string remedy)
    {
        var resource = new V1.Object
        {
            Metadata = new() { Labels = { ["postgres-port"] = "5433" } },
            Resource = new() { Agent = agent, Parameters = { ["port"] = "2380" } },
        };
        var rules = $"Status: active\n\n7400 ALLOW Anywhere\n5405 ALLOW Anywhere\n{open} ALLOW Anywhere\n";

        Assert.Equal(remedy, FirewallCheck.Judge("", rules, 7400, resources: [resource]).Single().Remedy);
    }

    [Fact]
    public void InactiveFirewall_IsNotMentioned() => Assert.Empty(FirewallCheck.Judge("", "Status: inactive\n", 7400));
}
