using System.Net;
using Microkernel.Drill.Hosts.Network;

namespace Microkernel.Drill.Tests;

public sealed class FirewallTests
{
    [Theory]
    [InlineData("ACCEPT", "INPUT -p tcp -m tcp --dport 443 -j DROP", true)]
    [InlineData("ACCEPT", "INPUT -p udp -m udp --dport 443 -j DROP", false)]
    [InlineData("ACCEPT", "INPUT -p tcp -m multiport --dports 80,400:500 -j REJECT --reject-with tcp-reset", true)]
    [InlineData("ACCEPT", "INPUT -s 192.0.2.7/32 -j DROP", false)]
    [InlineData("ACCEPT", "INPUT ! -i lo -d 10.0.0.0/24 -m comment --comment \"old -j ACCEPT\" -j DROP", true)]
    [InlineData("ACCEPT", "INPUT -m recent --update --hitcount 9 -j DROP", false)]
    [InlineData("ACCEPT", "OUTPUT -p tcp -m tcp --sport 443 -j DROP", true)]
    [InlineData("ACCEPT", "INPUT -j own|own -j RETURN|own -j DROP", false)]
    [InlineData("ACCEPT", "INPUT -j own|own -m mark --mark 1 -j RETURN|own -j DROP", false)]
    [InlineData("DROP", "INPUT -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT|INPUT -i lo -j ACCEPT", true)]
    [InlineData("DROP", "INPUT -j LOG|INPUT -j own|own -i eth+ -p tcp -m tcp --dport 443 -j ACCEPT", false)]
    [InlineData("DROP", "INPUT -m set --match-set friends src -j ACCEPT", false)]
    public void Iptables_AClientOfTheSubnet_IsBlockedOnlyWhereThatIsCertain(string policy, string rules, bool blocks) =>
        Assert.Equal(blocks, Blocks(IptablesRules.Parse(
            "ip",
            $"*filter\n:INPUT {policy} [0:0]\n:OUTPUT ACCEPT [0:0]\n:own - [0:0]\n-A {string.Join("\n-A ", rules.Split('|'))}\nCOMMIT\n")));

    [Theory]
    [InlineData("22", true)]
    [InlineData("""22, {"range": [400, 500]}""", false)]
    public void Nftables_ThatAllowsASetOfPorts_BlocksTheOthers(string ports, bool blocks) =>
        Assert.Equal(blocks, Blocks(NftablesRules.Parse("""
            {"nftables": [
              {"set": {"family": "inet", "table": "f", "name": "open", "elem": [PORTS]}},
              {"chain": {"family": "inet", "table": "f", "name": "in", "hook": "input", "policy": "drop"}},
              {"rule": {"family": "inet", "table": "f", "chain": "in", "expr": [{"vmap": {"key": {"ct": {"key": "state"}},
                "data": {"set": [["invalid", {"drop": null}], ["established", {"accept": null}]]}}}]}},
              {"rule": {"family": "inet", "table": "f", "chain": "in", "expr": [
                {"match": {"op": "==", "left": {"payload": {"protocol": "tcp", "field": "dport"}}, "right": "@open"}},
                {"counter": {}}, {"accept": null}]}}]}
            """.Replace("PORTS", ports, StringComparison.Ordinal))));

    [Fact]
    public void PortOnLoopback_WithAnOutboundRule_IsBlocked() => Assert.NotNull(
        new Firewall(IptablesRules.Parse("ip", "*filter\n:OUTPUT ACCEPT [0:0]\n-A OUTPUT -p tcp --dport 9000 -j DROP"))
            .BlocksClient(SocketName.Parse("tcp 127.0.0.1:9000")!, null, null));

    private static bool Blocks(List<FirewallChain> chains) => new Firewall(chains)
        .BlocksClient(SocketName.Parse("tcp 10.0.0.5:443")!, IPAddress.Parse("10.0.0.9"), "eth0") is not null;
}
