using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.V1;
using Client = Microkernel.V1.NodeDriverService.NodeDriverServiceClient;

namespace Microkernel.Cli.Commands;

/// <summary>A command that asks one node about its agents: packages differ from host to host.</summary>
internal abstract class AgentCommand : ClusterCommand
{
    private readonly Option<string?> _node = new("--node")
    {
        Description = "The node to ask. Default: one that is online and runs resources.",
        HelpName = "NODE",
    };

    /// <summary>Creates the command.</summary>
    protected AgentCommand(string name, string description, CommandEnvironment environment)
        : base(name, description, environment) => Add(_node);

    /// <summary>Returns the node that is meant, and how it stands.</summary>
    protected async Task<NodeStatus> NodeAsync(CommandSession session, CancellationToken cancellation)
    {
        var status = await session.ReadStatusAsync("Asking for the nodes", cancellation);
        var wanted = session.Value(_node);
        return (wanted is null ? status.AnyHost() : status.Nodes.FirstOrDefault(node => node.Name == wanted))
            ?? throw new CommandFailure(
                ExitCodes.NotFound,
                wanted is null ? "No node that runs resources is online." : $"--node: '{wanted}': no such node.",
                $"There are {string.Join(", ", status.Nodes.Select(node => node.Name))}.");
    }
}

/// <summary><c>mkctl agent list</c>: what can be run and fenced with.</summary>
internal sealed class AgentListCommand(CommandEnvironment environment)
    : AgentCommand("list", "List the resource agents and fence agents that are installed on a node.", environment)
{
    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl agent list | grep -i apache", "Shows full names, with class, provider and type.")];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var node = await NodeAsync(session, cancellation);
        var agents = await Agents.ListAsync(session, node, cancellation);
        session.Print(
            StructuredResult.Of(("node", node.Name), ("agents", agents)), agents,
            () => agents.ForEach(agent => session.Out.WriteLine(SafeText.Line(agent))));
        return ExitCodes.Ok;
    }
}

/// <summary><c>mkctl agent show</c>: what an agent does and takes.</summary>
internal sealed class AgentShowCommand : AgentCommand
{
    private readonly Argument<string> _agent =
        new("AGENT") { Description = "Name of the agent, from 'mkctl agent list'. Its last part is enough." };

    /// <summary>Creates the command.</summary>
    public AgentShowCommand(CommandEnvironment environment)
        : base("show", "Show what an agent does, its parameters and advised timeouts.", environment) => Add(_agent);

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl agent show ocf:heartbeat:IPaddr2", "Required parameters first."),
        ("mkctl agent show fence:fence_ipmilan --node vapp1", "Shows the version that is installed on vapp1."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var node = await NodeAsync(session, cancellation);
        var request = new GetAgentRequest
        {
            Node = node.Name,
            Agent = await Agents.FullNameAsync(session, session.Value(_agent), cancellation, node),
        };
        var answer = await session.ReadAsync(
            $"Asking for {request.Agent}", (invoker, options) => new Client(invoker).GetAgentAsync(request, options),
            cancellation);
        session.Print(answer, [answer.Agent.Name], () => Show(session, answer.Agent));
        return ExitCodes.Ok;
    }

    private static void Show(CommandSession session, AgentInfo agent)
    {
        var width = session.TableWidth ?? int.MaxValue;
        session.Out.WriteLine(session.Style.Paint(SafeText.Line($"{agent.Name}: {agent.Summary}"), Tone.Strong));
        foreach (var line in TextWrap.Wrap(SafeText.Line(agent.Description), width))
        {
            session.Out.WriteLine(line);
        }

        session.Out.WriteLine();
        var parameters = new TextTable("PARAMETER", "TYPE", "DEFAULT");
        foreach (var parameter in agent.Parameters.OrderByDescending(p => p.Required))
        {
            parameters.Add(parameter.Name, Type(parameter), parameter.DefaultValue);
            parameters.AddNote($"{Marks(parameter)}{parameter.Summary}", Tone.Faint);
        }

        Write(session, parameters);
        var actions = new TextTable("ACTION", "TIMEOUT", "INTERVAL", "ROLE");
        foreach (var action in agent.Actions)
        {
            actions.Add(
                action.Name, Text(action.Timeout?.ToTimeSpan()), Text(action.Interval?.ToTimeSpan()), action.Role);
        }

        Write(session, actions);
        Write(session, AgentRunCommand.TableOf(agent));
    }

    private static void Write(CommandSession session, TextTable table)
    {
        if (table.Count > 0)
        {
            table.Write(session.Out, session.Style, session.TableWidth);
            session.Out.WriteLine();
        }
    }

    private static string Type(AgentParameter parameter) => parameter.Type switch
    {
        AgentParameterType.Select => string.Join(", ", parameter.Options),
        AgentParameterType.Unspecified => "string",
        var type =>
            type.ToString().ToLowerInvariant() + (parameter.Unit.Length > 0 ? $", {parameter.Unit}" : string.Empty),
    };

    private static string Marks(AgentParameter parameter)
    {
        string?[] marks = [parameter.Required ? "REQUIRED" : null, parameter.Secret ? "secret" : null,
            parameter.Reloadable ? "no restart" : null, parameter.PerNode ? "or on.NODE.… for one node" : null,
            parameter.Deprecated ? "outdated" : null];
        var words = string.Join(", ", marks.OfType<string>());
        return words.Length > 0 ? $"({words}) " : string.Empty;
    }

    private static string Text(TimeSpan? time) => time is { } known ? DurationText.Format(known) : string.Empty;
}
