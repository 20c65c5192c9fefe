using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;
using Client = Microkernel.V1.NodeDriverService.NodeDriverServiceClient;

namespace Microkernel.Cli.CommandLine;

/// <summary>Asks the cluster's nodes about their agents.</summary>
internal static class Agents
{
    /// <summary>Of agents with one name this provider's is meant, as in the crm shell.</summary>
    private const string UsualProvider = "ocf:heartbeat:";

    /// <summary>Returns the full names of a node's agents.</summary>
    public static async Task<List<string>> ListAsync(
        CommandSession session, NodeStatus node, CancellationToken cancellation)
    {
        var agents = new List<string>();
        foreach (var driver in node.Drivers.Where(d => d.State == DriverState.Active).Select(d => d.Name).Distinct())
        {
            agents.AddRange((await session.ReadAsync(
                $"Asking {driver}",
                (invoker, options) => new Client(invoker)
                    .GetDriverAsync(new GetDriverRequest { Node = node.Name, Driver = driver }, options),
                cancellation)).Agents);
        }

        return agents;
    }

    /// <summary>
    /// Returns the full name of an agent that is named by its last part, as IPaddr2; any other name as it is.
    /// </summary>
    /// <param name="session">The command's session.</param>
    /// <param name="name">What the user wrote.</param>
    /// <param name="cancellation">Ends it early.</param>
    /// <param name="on">The node to ask; by default all that run resources, until one has it.</param>
    /// <exception cref="CommandFailure">No agent has that name, or several have.</exception>
    public static async Task<string> FullNameAsync(
        CommandSession session, string name, CancellationToken cancellation, NodeStatus? on = null)
    {
        if (name.Contains(':', StringComparison.Ordinal) && !name.StartsWith("heartbeat:", StringComparison.Ordinal)
            && !name.StartsWith("pacemaker:", StringComparison.Ordinal))
        {
            return name;
        }

        var all = new List<string>();
        foreach (var node in on is null ? await NodesAsync(session, cancellation) : [on])
        {
            all = await ListAsync(session, node, cancellation);
            var found = all.FindAll(agent => agent.EndsWith($":{name}", StringComparison.OrdinalIgnoreCase));
            if ((found is [var only]
                ? only
                : found.Find(agent => agent.StartsWith(UsualProvider, StringComparison.Ordinal))) is { } full
                && found.TrueForAll(agent => agent == full || agent.StartsWith("ocf:", StringComparison.Ordinal)))
            {
                session.Remark($"{name} is {full}.");
                return full;
            }

            if (found.Count > 0)
            {
                throw new CommandFailure(
                    ExitCodes.Usage, $"Several agents are named '{name}'.",
                    $"Write one of {string.Join(", ", found)}.");
            }
        }

        // Without a list the cluster itself says what a name looks like.
        var near = NearestName.Find(name, all.Select(agent => agent.Split(':')[^1]));
        return all.Count == 0 ? name : throw new CommandFailure(
            on is null ? ExitCodes.Refused : ExitCodes.NotFound,
            $"There is no agent named '{name}'.{(near is null ? string.Empty : $" Did you mean '{near}'?")}",
            "'mkctl agent list' shows the available agents.");
    }

    /// <summary>Returns what an agent says of itself on the first node that has it; null where none can tell.</summary>
    public static async Task<AgentInfo?> TryDescribeAsync(
        CommandSession session, string agent, CancellationToken cancellation)
    {
        foreach (var node in await NodesAsync(session, cancellation))
        {
            try
            {
                return (await session.ReadAsync(
                    $"Asking for {agent}",
                    (invoker, options) => new Client(invoker)
                        .GetAgentAsync(new GetAgentRequest { Node = node.Name, Agent = agent }, options),
                    cancellation)).Agent;
            }
            catch (CommandFailure)
            {
                // Another node may have it; if none has, the cluster refuses the change and says so.
            }
        }

        return null;
    }

    /// <summary>The nodes that run resources; the one that answers first, as it needs no other.</summary>
    private static async Task<IEnumerable<NodeStatus>> NodesAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var status = await session.ReadStatusAsync("Asking for the nodes", cancellation);
        return status.Nodes.Where(node => !node.Witness && node.IsPresent())
            .OrderBy(node => node.Name != status.Node);
    }
}
