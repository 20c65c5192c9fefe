using Microkernel.Manifests;
using Microkernel.Model.Validation;

namespace Microkernel.Model.Tests.Validation;

/// <summary>What a fence device switches belongs to one node.</summary>
public class FenceTargetTests
{
    [Theory]
    [InlineData("fence_apc, parameters: {ip: pdu, port: '4'}")]
    [InlineData("fence_aws, parameters: {plug: i-0abc}")]
    [InlineData("fence_apc, hostMap: {east: '4', west: '4'}")]
    [InlineData("fence_ipmilan, parameters: {ip: 192.0.2.1}")]
    [InlineData("fence_ilo4, parameters: {ipaddr: 192.0.2.1}, hostMap: {east: '1', west: '2'}")]
    [InlineData("fence_redfish, secretParameters: {ip: {secret: s, key: k}}")]
    [InlineData("fence_drac5, parameters: {ip: 192.0.2.1}")]
    [InlineData("fence_mpath, parameters: {key: '1'}")]
    [InlineData("fence_xvm, parameters: {domain: guest7}")]
    [InlineData("external/ipmi, trustAgent: true, parameters: {ipaddr: 192.0.2.1}")]
    [InlineData("fence_legacy, parameters: {plugin: external/hetzner, remote_ip: 192.0.2.1}")]
    public void ValidateSet_OneTargetForTwoNodes_RefusesBothLevels(string device) =>
        Assert.Equal(["east-1", "west-1"], Refused(Pair(device)));

    [Theory]
    [InlineData("fence_site", 0)]
    [InlineData("fence_apc", 1)]
    [InlineData("fence_null", 1)]
    public void ValidateSet_TrustAgent_IsOnlyForWhatMayHaveNoStatus(string agent, int problems) =>
        Assert.Equal(problems, Refused(Pair($"{agent}, trustAgent: true")).Count());

    [Theory]
    [InlineData("fence_gce, parameters: {port: east}")]
    [InlineData("fence_virsh, parameters: {plug: EAST.example.org}")]
    [InlineData("fence_virsh, hostMap: {west: east}")]
    [InlineData("fence_kdump, parameters: {nodename: east}")]
    [InlineData("external/ipmi, parameters: {hostname: east, ipaddr: 192.0.2.1}")]
    public void ValidateSet_SharedTargetIsNamedAsOneNode_RefusesTheOthersLevel(string device) =>
        Assert.Equal(["west-1"], Refused(Pair(device)));

    [Theory]
    [InlineData("fence_apc, parameters: {ip: pdu}", "", "")]
    [InlineData("fence_apc, hostMap: {east: '1', west: '2'}", "", "")]
    [InlineData("fence_apc, parameters: {plug: '1'}, hostMap: {west: '2'}", "", "")]
    [InlineData("fence_apc, parameters: {port: '1'}", "", "plug: '2'")]
    [InlineData("fence_apc, parameters: {port: '1'}", "ip: pdu-a", "ip: pdu-b")]
    [InlineData("fence_virsh, hostMap: {east: west, west: east}", "", "")]
    [InlineData("fence_ipmilan, parameters: {ipaddr: 192.0.2.1}", "", "ip: 192.0.2.2")]
    [InlineData("fence_ipmilan, parameters: {ip: 192.0.2.1}", "ipport: '6231'", "ipport: '6232'")]
    [InlineData("fence_ipmilan, parameters: {port_as_ip: '1'}, hostMap: {east: 192.0.2.1, west: 192.0.2.2}", "", "")]
    [InlineData("fence_redfish, parameters: {ip: 192.0.2.1}", "systems_uri: /1", "systems_uri: /2")]
    [InlineData("fence_drac5, parameters: {ip: 192.0.2.1, drac_version: DRAC CMC}", "", "")]
    [InlineData("fence_scsi, parameters: {devices: /dev/sdb}", "", "")]
    [InlineData("fence_mpath", "key: '1'", "key: '2'")]
    [InlineData("fence_legacy, parameters: {plugin: wti_mpc, port: '161'}", "", "")]
    [InlineData("watchdog", "", "")]
    public void ValidateSet_EachNodeHasItsOwnTarget_IsTaken(string device, string east, string west) =>
        Assert.Empty(Refused(Pair(device, east, west)));

    [Fact]
    public void ValidateSet_StepsDifferInTheirDelayAlone_AreRefused() =>
        Assert.Equal(["east-1", "west-1"], Refused(Pair("fence_apc, parameters: {port: '4'}", "delay: '5'")));

    [Fact]
    public void ValidateSet_SecondDeviceIsACopyWithTheSameAddress_IsRefused() => Assert.Equal(
        ["east-1", "west-1"],
        Refused([
            .. Nodes, Device("d", "fence_ipmilan, parameters: {ip: 192.0.2.1}"), Level("east"),
            Device("copy", "fence_ipmilan, parameters: {ipaddr: 192.0.2.1, delay: '5'}"), Level("west", device: "copy"),
        ]));

    [Fact]
    public void ValidateSet_DeviceOfOneNodeIsOnlyInTheOthersLevel_IsRefusedWithItsTarget() => Assert.Equal(
        "FencingLevel/west-1: spec.devices[0].device: d switches port=east, which is declared for another node: fencing west"
            + " could power off the wrong host; expected a device, a hostMap entry or a step's parameter that selects west alone",
        Assert.Single(
            ObjectValidator.ValidateSet([.. Nodes, Device("d", "fence_gce, parameters: {port: east}"), Level("west")]))
            .ToString());

    [Fact]
    public void ValidateChange_StoredSharedDevice_HoldsUpOnlyItsOwnLevels()
    {
        var third = Level("north");
        List<V1.Object> stored =
            [.. Pair("fence_ipmilan, parameters: {ip: 192.0.2.1}"), Read("Node", "north", ""), third];
        var unrelated = Read("Resource", "web", "agent: 'ocf:heartbeat:Dummy'");

        Assert.Empty(ObjectValidator.ValidateChange(stored, [.. stored, unrelated], [unrelated]));
        Assert.Empty(ObjectValidator.ValidateChange(stored, [.. stored.Where(o => o.Name() != "east-1")], []));
        Assert.Equal("north-1", Assert.Single(ObjectValidator.ValidateChange(stored, stored, [third])).Name);
    }

    [Fact]
    public void Parameters_StepUsesTheOtherNameOfAParameter_OverridesBoth()
    {
        var device = Device("d", "fence_apc, parameters: {port: '1', ipaddr: pdu-a}").FenceDevice;
        var step = Level("west", "plug: '2', ip: pdu-b").FencingLevel.Devices[0];

        Assert.Equal(
            new Dictionary<string, string> { ["port"] = "2", ["plug"] = "2", ["ipaddr"] = "pdu-b", ["ip"] = "pdu-b" },
            FenceTarget.Parameters(device, step, "west"));
    }

    private static V1.Object[] Nodes =>
        [Read("Node", "east", ""), Read("Node", "west", ""), Read("Secret", "s", "values: {k: v}")];

    private static List<V1.Object> Pair(string device, string east = "", string west = "") =>
        [.. Nodes, Device("d", device), Level("east", east), Level("west", west)];

    private static V1.Object Device(string name, string spec) => Read("FenceDevice", name, $"agent: {spec}");

    private static V1.Object Level(string node, string parameters = "", string device = "d") => Read(
        "FencingLevel", $"{node}-1",
        $"node: {node}, level: 1, devices: [{{device: {device}, parameters: {{{parameters}}}}}]");

    private static V1.Object Read(string kind, string name, string spec) =>
        ManifestReader.Read($"{{kind: {kind}, metadata: {{name: {name}}}, spec: {{{spec}}}}}").Single().Object;

    private static IEnumerable<string> Refused(List<V1.Object> all) =>
        ObjectValidator.ValidateSet(all).Select(p => p.Name);
}
