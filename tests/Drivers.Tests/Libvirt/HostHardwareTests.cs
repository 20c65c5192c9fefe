using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Tests;

public sealed class HostHardwareTests
{
    private const string Host = """
        <capabilities>
          <host><uuid>03000200-0400-0500-0006-000700080009</uuid></host>
          <guest><arch name="x86_64"><machine>pc</machine></arch></guest>
        </capabilities>
        """;

    /// <summary>The part that matters of what libvirt 9.0 says of a Xeon since Ice Lake.</summary>
    private const string Xeon = """
        <domainCapabilities><cpu>
          <mode name="host-model">
            <model>Icelake-Server</model>
            <feature policy="require" name="md-clear"/><feature policy="disable" name="mpx"/>
          </mode>
          <mode name="custom">
            <model usable="yes">Icelake-Server-noTSX</model><model usable="no">EPYC</model>
          </mode>
        </cpu></domainCapabilities>
        """;

    private const string Expanded =
        """<cpu><feature policy="require" name="spec-ctrl"/><feature policy="disable" name="mpx"/></cpu>""";

    [Theory]
    [InlineData("Icelake-Server-noTSX,+md-clear,+spec-ctrl", null)]
    [InlineData("Icelake-Server-noTSX,+mpx", "its CPU has no feature mpx")]
    [InlineData("EPYC", "its CPU cannot provide EPYC")]
    public void Xeon_RunsAUsableModelWithTheFeaturesThatItHas(string model, string? obstacle) => Assert.Equal(
        obstacle,
        HostCapabilities.Read(Host, Xeon, Expanded)
            .Against(GuestDefinitionTests.Guest("cpu-model", model).Machine, isEmulated: false));

    [Theory]
    [InlineData("EPYC,+md-clear", "its CPU has no xsaves; restart it with next.cpu-model=EPYC,+md-clear,-xsaves")]
    [InlineData("EPYC,+md-clear,-xsaves", null)]
    [InlineData("EPYC,-rdseed", "its CPU has no xsaves; restart it with next.cpu-model=EPYC,-rdseed,-xsaves")]
    public void Host_WhoseKernelHidesAFeature_RunsTheModelWithoutIt(string model, string? obstacle)
    {
        const string Epyc =
            """<cpu><feature policy="require" name="spec-ctrl"/><feature policy="require" name="xsaves"/></cpu>""";
        var host = HostCapabilities.Read(Host, Xeon, Expanded).WithModel(Epyc);

        Assert.Equal(obstacle, host.Against(GuestDefinitionTests.Guest("cpu-model", model).Machine, isEmulated: false));
    }

    [Fact]
    public void CommonModel_LacksWhatAHostLacksAndTsx_AndHasTheInstructionsOfCurrentSystems() => Assert.Equal(
        "Snowridge,-mpx,-rtm,+avx2",
        HostCapabilities.ModelIn(
            """
            <cpu><model>Snowridge</model><feature policy="require" name="avx2"/><feature policy="require" name="vmx"/>
              <feature policy="disable" name="mpx"/><feature policy="disable" name="vmx-ept"/></cpu>
            """,
            """<cpu><feature policy="require" name="rtm"/><feature policy="require" name="movbe"/></cpu>"""));

    [Theory]
    [InlineData("03000200-0400-0500-0006-000700080009", true)]
    [InlineData("another", false)]
    public void Hosts_WithOneUuid_AreToldTheSetting(string ofPeer, bool isReported)
    {
        var uuid = HostCapabilities.Read(Host, Xeon, null).Uuid!;
        NodeFacts[] nodes = [Node("n1", uuid), Node("n2", ofPeer)];

        Assert.Equal(isReported, HostAgent.SharedUuid(uuid, "n1", nodes) is not null);

        static NodeFacts Node(string name, string id) =>
            new() { Name = name, Attributes = { ["libvirt-host-uuid"] = id } };
    }

    [Fact]
    public void SshKey_WithAnEmojiInItsComment_IsOneCharacterForYaml() => Assert.Contains(
        """["ssh-ed25519 AAAA \U00000022\U0001F600"]""",
        CloudInitSeed.MetadataOf(GuestDefinitionTests.Guest("ssh-keys", "ssh-ed25519 AAAA \"\U0001F600")),
        StringComparison.Ordinal);

    [Theory]
    [InlineData(true, "10.1.4.20 2001:db8::1")]
    [InlineData(false, "10.1.4.21")]
    public void Addresses_AreThoseOfTheGuestsOwnCards(bool hasAgent, string addresses)
    {
        const string Answer = """
            {"return":[{"name":"docker0","hardware-address":"02:42:00:00:00:01","ip-addresses":[{"ip-address":"172.17.0.1"}]},
              {"name":"eth0","hardware-address":"52:54:00:aa:00:01","ip-addresses":[{"ip-address":"2001:db8::1"},
                {"ip-address":"fe80::1"},{"ip-address":"<b>"},{"ip-address":"10.1.4.20"}]},{"name":"tun0"}]}
            """;
        string[] arp =
        [
            "IP address       HW type     Flags       HW address            Mask     Device",
            "10.1.4.21        0x1         0x2         52:54:00:aa:00:01     *        br0",
            "10.1.4.22        0x1         0x0         52:54:00:aa:00:01     *        br0",
        ];

        Assert.Equal(
            addresses, string.Join(' ', GuestAddresses.In(hasAgent ? Answer : null, arp, ["52:54:00:AA:00:01"])));
    }
}
