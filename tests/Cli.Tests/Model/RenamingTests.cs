using Microkernel.Manifests;
using Microkernel.Model.Agents;
using Microkernel.Model.Validation;

namespace Microkernel.Model.Tests;

public class RenamingTests
{
    private static readonly List<V1.Object> Declared = [.. ManifestReader.Read(
        """
        { kind: Node, metadata: { name: east } }
        ---
        { kind: Ring, metadata: { name: hb }, spec: { addresses: [{ node: east, address: 10.0.0.1 }] } }
        ---
        { kind: FenceDevice, metadata: { name: by-name }, spec: { agent: fence_virsh } }
        ---
        { kind: FenceDevice, metadata: { name: by-map }, spec: { agent: fence_apc, hostMap: { east: '3' } } }
        ---
        { kind: FenceDevice, metadata: { name: by-address }, spec: { agent: fence_ipmilan, parameters: { ip: 10.9.0.1 } } }
        ---
        { kind: FencingLevel, metadata: { name: l }, spec: { node: east, level: 1, devices: [{ device: by-name }, { device: by-map }, { device: by-address }] } }
        ---
        { kind: Resource, metadata: { name: web }, spec: { agent: 'bonding:bridge', parameters: { on.east.ports: eth0, on.eastern.ports: eth1 } } }
        ---
        { kind: Resource, metadata: { name: db }, spec: { agent: 'lsb:db' } }
        ---
        { kind: Group, metadata: { name: shop }, spec: { members: [web] } }
        ---
        { kind: Order, metadata: { name: o }, spec: { sets: [{ resources: [db, web] }] } }
        ---
        { kind: Location, metadata: { name: cli-ban-web-on-east }, spec: { resource: web, node: east, score: -INFINITY } }
        ---
        kind: Location
        metadata: { name: ruled }
        spec: { resource: db, rules: [{ score: 5, when: { terms: [{ rule: { terms: [{ attribute: { attribute: '#uname', comparison: Equal, value: east } }] } }] } }] }
        """).Select(manifest => manifest.Object)];

    [Fact]
    public void Resource_Renamed_IsFollowedByAllThatNamesItAndKeepsItsInstanceName()
    {
        var renaming = Renaming.OfResource(Declared, Find(Declared, "web"), "site");

        Assert.Equal(["Resource/site", "Group/shop", "Order/o", "Location/cli-ban-site-on-east"], renaming.Changes
            .Select(change => change.New.Title()));
        Assert.Equal("web", Find(renaming.Objects, "site").InstanceName());
        Assert.Empty(ObjectValidator.ValidateSet(renaming.Objects));
        Assert.Equal(Declared, Renaming.OfResource(renaming.Objects, Find(renaming.Objects, "site"), "web").Objects);
    }

    [Fact]
    public void Node_Renamed_KeepsItsRulesItsParametersAndWhatItsDevicesSwitch()
    {
        var after = Renaming.OfNode(Declared, Find(Declared, "east"), "left", AgentTraitsTable.Shipped).Objects;

        Assert.Empty(ObjectValidator.ValidateSet(after));
        Assert.Equal("left", Find(after, "ruled").Location.Rules[0].When.Terms[0].Rule.Terms[0].Attribute.Value);
        Assert.Equal(["on.eastern.ports", "on.left.ports"], Find(after, "web").Resource.Parameters.Keys.Order());
        Assert.Equal(
            ["by-name left=east", "by-map left=3"],
            after.SelectMany(o => o.FenceDevice?.HostMap.Select(pair => $"{o.Name()} {pair.Key}={pair.Value}") ?? []));
    }

    private static V1.Object Find(IEnumerable<V1.Object> objects, string name) => objects.Single(o => o.Name() == name);
}
