using Microkernel.Manifests;
using Microkernel.Model.Validation;

namespace Microkernel.Model.Tests.Validation;

/// <summary>Two resources that use one thing of which there is one.</summary>
public class ExclusiveUseTests
{
    private const string Nodes = """
        {kind: Node, metadata: {name: a}, spec: {id: 1}}
        ---
        {kind: Node, metadata: {name: b}, spec: {id: 2}}
        """;

    [Theory]
    [InlineData("ocf:heartbeat:Filesystem", "device: /dev/sdb1, fstype: ext4", "device: /dev//sdb1, fstype: ext4")]
    [InlineData("ocf:heartbeat:IPaddr2", "ip: 10.0.0.5", "ip: 10.0.0.5, nic: eth1")]
    [InlineData("ocf:heartbeat:IPaddr2", "ip: fd00::5", "ip: 'fd00:0:0::5'")]
    [InlineData("ocf:linbit:drbd", "drbd_resource: r0", "drbd_resource: r0")]
    [InlineData("ocf:heartbeat:LVM-activate", "vgname: vg0", "vgname: vg0, lvname: data")]
    [InlineData("ocf:heartbeat:VirtualDomain", "config: /etc/xen/vm1", "config: /etc/xen/vm1")]
    public void ValidateSet_OneThingOfTwoResources_IsRefusedUnlessTheyAreTogether(
        string agent, string first, string second)
    {
        var problem = Assert.Single(Validate(agent, first, second, ""));
        Assert.StartsWith("spec.parameters.", problem.Path, StringComparison.Ordinal);
        Assert.Contains("Resource/one", problem.Message, StringComparison.Ordinal);

        Assert.Empty(Validate(agent, first, second, "{kind: Group, metadata: {name: g}, spec: {members: [one, two]}}"));
        Assert.Empty(Validate(
            agent, first, second,
            "{kind: Colocation, metadata: {name: c}, spec: {resource: two, with: one, score: INFINITY}}"));
    }

    [Theory]
    [InlineData("ocf:heartbeat:Filesystem", "device: /dev/sdb1, fstype: gfs2", "device: /dev/sdb1, fstype: gfs2")]
    [InlineData("ocf:heartbeat:Filesystem", "device: 'nas:/export', fstype: nfs", "device: 'nas:/export', fstype: nfs")]
    [InlineData("ocf:heartbeat:Filesystem", "device: /dev/sdb1, fstype: ext4", "device: /dev/sdb2, fstype: ext4")]
    [InlineData("ocf:heartbeat:IPaddr2", "ip: 10.0.0.5", "ip: 10.0.0.5, nic: lo")]
    [InlineData("ocf:heartbeat:Dummy", "state: /run/x", "state: /run/x")]
    public void ValidateSet_WhatSeveralNodesMayHave_IsTaken(string agent, string first, string second) =>
        Assert.Empty(Validate(agent, first, second, ""));

    [Fact]
    public void ValidateSet_EachOnNodesOfItsOwn_OnlyTheNameOfTheDiskIsTheSame() => Assert.Empty(Validate(
        "ocf:heartbeat:Filesystem", "device: /dev/sdb1", "device: /dev/sdb1",
        """
        {kind: Location, metadata: {name: l1}, spec: {resource: one, node: b, score: -INFINITY}}
        ---
        {kind: Location, metadata: {name: l2}, spec: {resource: two, node: a, score: -INFINITY}}
        """));

    private static IReadOnlyList<FieldProblem> Validate(string agent, string first, string second, string more)
    {
        var text = string.Join("\n---\n", ((string[])
        [
            Nodes,
            $"{{kind: Resource, metadata: {{name: one}}, spec: {{agent: '{agent}', parameters: {{{first}}}}}}}",
            $"{{kind: Resource, metadata: {{name: two}}, spec: {{agent: '{agent}', parameters: {{{second}}}}}}}",
            more,
        ]).Where(part => part.Length > 0));
        return ObjectValidator.ValidateSet([.. ManifestReader.Read(text).Select(m => m.Object)]);
    }
}
