using Microkernel.Model;

namespace Microkernel.Import.Tests;

public class AnsibleRoleTests
{
    private const string Playbook = """
        - hosts: all
          vars:
            ha_cluster_cluster_name: shop
            ha_cluster_hacluster_password: hush
            ha_cluster_node_options:
              - { node_name: n1, corosync_addresses: [192.0.2.1], attributes: [attrs: [{ name: rack, value: 1 }]] }
              - { node_name: n2, corosync_addresses: [192.0.2.2] }
            ha_cluster_totem: { options: [{ name: token, value: 5000 }] }
            ha_cluster_cluster_properties: [attrs: [{ name: no-quorum-policy, value: freeze }]]
            ha_cluster_resource_defaults: { meta_attrs: [attrs: [{ name: resource-stickiness, value: 7 }]] }
            ha_cluster_resource_primitives:
              - id: power
                agent: stonith:fence_apc
                instance_attrs: [attrs: [{ name: ip, value: STRIP }]]
              - id: addr
                agent: ocf:heartbeat:IPaddr2
                instance_attrs: [attrs: [{ name: ip, value: 192.0.2.10 }]]
                operations: [{ action: monitor, attrs: [{ name: interval, value: 5s }] }]
                utilization: [attrs: [{ name: cpu, value: 1 }]]
              - { id: db, agent: "ocf:heartbeat:pgsql", meta_attrs: [attrs: [{ name: priority, value: 3 }]] }
            ha_cluster_resource_groups: [{ id: web, resource_ids: [addr] }]
            ha_cluster_resource_clones: [{ resource_id: db, promotable: yes }]
            ha_cluster_stonith_levels: [{ level: 2, target_pattern: n.*, resource_ids: [power] }]
            ha_cluster_constraints_location:
              - { resource: { id: web }, node: n1, id: near, options: [{ name: score, value: 20 }] }
              - { resource: { id: db-clone, role: Promoted }, rule: rack eq 1 }
            ha_cluster_constraints_colocation:
              - { resource_follower: { id: web }, resource_leader: { id: db-clone, role: Promoted } }
            ha_cluster_constraints_order:
              - { resource_first: { id: db-clone, action: promote }, resource_then: { id: web } }
              - resource_sets: [resource_ids: [db-clone, web]]
                options: [{ name: kind, value: Optional }]
          roles: [linux-system-roles.ha_cluster]
        """;

    [Fact]
    public void Playbook_GivesTheObjectsOfTheSameCommandsOfPcs()
    {
        var script = ImportedTexts.Of("""
            pcs cluster setup shop n1 addr=192.0.2.1 n2 addr=192.0.2.2 totem token=5000
            pcs node attribute n1 rack=1
            pcs property set no-quorum-policy=freeze
            pcs resource defaults resource-stickiness=7
            pcs stonith create power fence_apc ip=STRIP
            pcs resource create addr IPaddr2 ip=192.0.2.10 op monitor interval=5s --group web
            pcs resource utilization addr cpu=1
            pcs resource create db pgsql meta priority=3 promotable
            pcs stonith level add 2 'regexp%n.*' power
            pcs constraint location add near web n1 20
            pcs constraint location db-clone rule role=Promoted rack eq 1
            pcs constraint colocation add web with Promoted db-clone
            pcs constraint order promote db-clone then web
            pcs constraint order set db-clone web setoptions kind=Optional
            """);

        var result = ImportedTexts.Of(Playbook);

        result.Reports(" 0 left out");
        result.Reports("no counterpart: ha_cluster_hacluster_password: ");
        Assert.Equal(script.Objects.Select(Describe), result.Objects.Select(Describe));
        Assert.DoesNotContain("hush", result.ToText(isVerbose: true) + result.ToYaml(), StringComparison.Ordinal);

        static string Describe(V1.Object one) => $"{one.Title()} {one.Spec()}";
    }

    [Theory]
    [InlineData("'{{ strip }}'")]
    [InlineData("!vault abc")]
    public void Value_ThatAnsibleComputes_LeavesItsObjectOut(string value)
    {
        var result = ImportedTexts.Of(Playbook.Replace("STRIP", value, StringComparison.Ordinal));

        result.Reports("file:14: left out: pcs stonith create: Ansible computes");
        result.Reports("fencing is incomplete");
    }

    [Fact]
    public void Variable_SetTwice_IsAnError()
    {
        var result = Importer.Import($"{Playbook}\n---\n{Playbook}", "site.yml");

        Assert.False(result.Succeeded);
        result.Reports("Ansible takes only one");
    }

    [Fact]
    public void Primitives_ComputedAsAWhole_MayHaveHadTheFencing() => ImportedTexts.Of("""
        ha_cluster_resource_primitives: "{{ devices + services }}"
        ha_cluster_cluster_properties: [{ attrs: [{ name: no-quorum-policy, value: freeze }] }]
        """).Reports("fencing is incomplete");

    [Fact]
    public void Playbook_CutOffAnywhere_GivesAReport() => Assert.All(
        Enumerable.Range(1, Playbook.Length / 7),
        step => Assert.NotEmpty(Importer.Import(Playbook[..(step * 7)], "site.yml").Report));
}
