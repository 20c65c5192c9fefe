using System.Xml.Linq;
using Microkernel.Model;

namespace Microkernel.Cli.Migration;

/// <summary>A resource that is active on a node.</summary>
internal sealed record ActiveResource(string Resource, string Node, bool Promoted);

/// <summary>A running Pacemaker, as its own tools describe it.</summary>
/// <param name="Cib">What <c>cibadmin --query</c> prints.</param>
/// <param name="Status">What <c>crm_mon --output-as=xml --inactive</c> prints.</param>
/// <param name="Corosync">corosync.conf.</param>
/// <param name="Hosts">The addresses of the names in that, as <c>getent hosts</c> prints them.</param>
internal sealed record PacemakerState(string Cib, string Status, string Corosync, string Hosts)
{
    private readonly XElement _cib = XElement.Parse(Cib), _status = XElement.Parse(Status);

    /// <summary>Gets whether the whole cluster is in maintenance.</summary>
    public bool IsInMaintenance =>
        _status.Descendants("cluster_options").Any(options => Is(options, "maintenance-mode"));

    /// <summary>Gets the nodes of corosync, and whether each is a member now.</summary>
    public IEnumerable<(string Name, bool IsOnline)> Nodes =>
        from node in _status.Elements("nodes").Elements("node")
        where Text(node, "type") == "member"
        select (Text(node, "name"), Is(node, "online") && !Is(node, "pending") && !Is(node, "unclean")
            && !Is(node, "shutdown"));

    /// <summary>Gets the names of the resources; fence devices are none.</summary>
    public IEnumerable<string> Resources => Primitives.Select(NameOf).Distinct();

    /// <summary>Gets what runs where.</summary>
    public IEnumerable<ActiveResource> Active => (
        from resource in Primitives
        from node in resource.Elements("node")
        select new ActiveResource(
            NameOf(resource), Text(node, "name"), Text(resource, "role") is "Promoted" or "Master")).Distinct();

    /// <summary>Gets the resources with a failure that is not recovered.</summary>
    public IEnumerable<string> Failed => Primitives.Where(resource => Is(resource, "failed")).Select(NameOf).Distinct();

    /// <summary>Gets the ids of the constraints.</summary>
    public IEnumerable<string> Constraints =>
        Section("constraints").Elements().Select(constraint => Text(constraint, "id"));

    /// <summary>Gets the values that count now: one that lasts until a reboot hides a permanent one.</summary>
    public IEnumerable<AgentAttribute> Attributes =>
        Pairs(_cib.Elements("status").Elements("node_state"), "transient_attributes", AgentAttribute.UntilReboot)
            .Concat(Pairs(Section("nodes").Elements("node"), "instance_attributes", AgentAttribute.Permanent))
            .Concat(
                from pair in Section("crm_config").Descendants("nvpair")
                select new AgentAttribute("", AgentAttribute.OfCluster, Text(pair, "name"), Text(pair, "value")))
            .DistinctBy(attribute => (attribute.Node, attribute.Name));

    private IEnumerable<XElement> Primitives => _status.Elements("resources").Descendants("resource")
        .Where(resource => !Text(resource, "resource_agent").StartsWith("stonith:", StringComparison.Ordinal));

    /// <summary>Returns what a transition graph does to resources and nodes.</summary>
    public static IReadOnlyList<ManagerAction> ActionsOf(string graph) =>
    [
        .. from action in XElement.Parse(graph).Descendants("action_set").Elements()
           let primitive = action.Element("primitive")
           let operation = Text(action, "operation") == "stonith" ? "fence" : Text(action, "operation")
           where operation == "fence"
               ? action.Name == "crm_event"
               : action.Name == "rsc_op" && Text(primitive, "class") != "stonith"
           where operation is not ("monitor" or "notify" or "cancel")
           select new ManagerAction(operation, Outlook.ResourceOf(Text(primitive, "id")), Text(action, "on_node")),
    ];

    private static IEnumerable<AgentAttribute> Pairs(IEnumerable<XElement> nodes, string set, string section) =>
        from node in nodes
        from pair in node.Elements(set).Descendants("nvpair")
        select new AgentAttribute(Text(node, "uname"), section, Text(pair, "name"), Text(pair, "value"));

    private static string NameOf(XElement resource) => Outlook.ResourceOf(Text(resource, "id"));

    private static string Text(XElement? element, string attribute) => element?.Attribute(attribute)?.Value ?? "";

    private static bool Is(XElement element, string attribute) => Text(element, attribute) == "true";

    private IEnumerable<XElement> Section(string name) => _cib.Elements("configuration").Elements(name);
}
