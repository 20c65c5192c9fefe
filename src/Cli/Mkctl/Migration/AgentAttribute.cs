using Microkernel.V1;

namespace Microkernel.Cli.Migration;

/// <summary>
/// Something that agents keep in the cluster, in Pacemaker's terms: promotion scores, the state of a replication.
/// </summary>
/// <param name="Node">The node; empty for one of the whole cluster.</param>
/// <param name="Section">Its section of the CIB, which says how long it lasts.</param>
/// <param name="Name">Its name in the CIB.</param>
/// <param name="Value">Its value.</param>
internal sealed record AgentAttribute(string Node, string Section, string Name, string Value)
{
    /// <summary>The sections.</summary>
    public const string UntilReboot = "status", Permanent = "nodes", OfCluster = "crm_config";

    private const string TheirScore = "master-", OurScore = "promotion:", OurCluster = "cluster:";

    /// <summary>
    /// Gets whether it is none of Pacemaker's own. Its options have dashes where agents write underscores.
    /// </summary>
    private bool IsOfAgent => Value.Length > 0 && (Section == OfCluster
        ? Name.Contains('_', StringComparison.Ordinal)
        : Name is not ("standby" or "maintenance" or "shutdown" or "terminate" or "probe_complete")
            && !Begins(Name, "fail-count-") && !Begins(Name, "last-failure-")
            && (!Begins(Name, "#") || Begins(Name, "#health")));

    private string OurName => Section == OfCluster ? OurCluster + Name
        : Begins(Name, TheirScore) ? OurScore + Name[TheirScore.Length..] : Name;

    /// <summary>Returns those that Pacemaker has, and that are missing or different here.</summary>
    public static IReadOnlyList<AgentAttribute> ToAdopt(PacemakerState theirs, GetStatusResponse ours)
    {
        // Only the driver that runs a resource may report its score.
        var ofOtherDrivers = ours.Resources.Where(resource => !Begins(resource.Agent, "ocf:"))
            .Select(resource => OurScore + resource.Name).ToHashSet();
        return
        [
            .. from attribute in theirs.Attributes
               where attribute.IsOfAgent && !ofOtherDrivers.Contains(attribute.OurName)
               let node = ours.Nodes.FirstOrDefault(node => !node.Witness
                   && (attribute.Node.Length == 0 || node.Name == attribute.Node))
               where node is not null && node.Attributes.GetValueOrDefault(attribute.OurName) != attribute.Value
               select attribute,
        ];
    }

    /// <summary>Returns those that this cluster has, and that are missing or different in Pacemaker.</summary>
    public static IReadOnlyList<AgentAttribute> ToGiveBack(GetStatusResponse ours, PacemakerState theirs)
    {
        var known = theirs.Attributes.ToList();
        // The status does not say how long one lasts; an agent treats all nodes alike.
        var permanent = known.Where(attribute => attribute.Section == Permanent)
            .Select(attribute => attribute.Name).ToHashSet();
        var values = known.Select(attribute => (attribute.Node, attribute.Name, attribute.Value)).ToHashSet();
        return
        [
            .. ours.Nodes.Where(node => !node.Witness)
                .SelectMany(node => node.Attributes.Select(pair => Theirs(node.Name, pair.Key, pair.Value)))
                .OfType<AgentAttribute>().Where(attribute => attribute.IsOfAgent)
                .DistinctBy(attribute => (attribute.Node, attribute.Name))
                .Where(attribute => !values.Contains((attribute.Node, attribute.Name, attribute.Value))),
        ];

        AgentAttribute? Theirs(string node, string name, string value) =>
            Begins(name, OurCluster) ? new("", OfCluster, name[OurCluster.Length..], value)
            : Begins(name, OurScore) ? OfNode(node, TheirScore + name[OurScore.Length..], value)
            : name.Contains(':', StringComparison.Ordinal) || Begins(name, TheirScore) ? null
            : OfNode(node, name, value);

        AgentAttribute OfNode(string node, string name, string value) =>
            new(node, permanent.Contains(name) ? Permanent : UntilReboot, name, value);
    }

    private static bool Begins(string text, string prefix) => text.StartsWith(prefix, StringComparison.Ordinal);
}
