using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Chooses the hosts of a patch. Pure.</summary>
public static class PatchOrder
{
    /// <summary>The host that runs least comes first, so that services move as seldom as possible.</summary>
    /// <param name="status">The status.</param>
    /// <param name="named">The hosts; none means all.</param>
    /// <exception cref="MistakeException">A host is unknown, or cannot run commands.</exception>
    public static IEnumerable<string> Of(GetStatusResponse status, IReadOnlyList<string> named)
    {
        var nodes = named.Count == 0 ? [.. status.Nodes] : named.Distinct().Select(NodeOf).ToList();
        if (nodes.Find(node => node.IsOnline() && !RunsCommands(node)) is { } without)
        {
            throw Mistakes.Refused(
                "nodes", $"microkernel-drill, which runs the command, does not run on {without.Name}",
                "Install it there, or name the other hosts with --node.");
        }

        return nodes.OrderBy(node => status.Resources.Count(resource => resource.Nodes.Contains(node.Name)))
            .ThenBy(node => node.Leader).Select(node => node.Name);

        NodeStatus NodeOf(string name) => status.Nodes.FirstOrDefault(node => node.Name == name)
            ?? throw Mistakes.NotFound(
                "nodes", $"'{name}': no such node",
                $"There are {string.Join(", ", status.Nodes.Select(node => node.Name))}.");
    }

    private static bool RunsCommands(NodeStatus node) =>
        node.Drivers.Any(driver => driver.State == DriverState.Active && driver.Capabilities.Contains("drill"));
}
