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

    [Fact]
    public void InactiveFirewall_IsNotMentioned() => Assert.Empty(FirewallCheck.Judge("", "Status: inactive\n", 7400));
}
