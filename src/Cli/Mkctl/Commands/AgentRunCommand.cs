using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl agent run</c>: runs any command that the agent of a resource describes.</summary>
internal sealed class AgentRunCommand : ClusterCommand
{
    private readonly Argument<string> _resource = new("RESOURCE") { Description = "A resource that is running." };

    private readonly Argument<string?> _command = new("COMMAND")
    {
        Description = "One of its agent's commands. Without one, they are listed.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Assignments _arguments = new("The command's arguments.", isRequired: false);

    private readonly Option<string?> _on = new("--on")
    {
        Description = "The node to run it on. Default: where the resource runs; for a clone, its best instance.",
        HelpName = "NODE",
    };

    private readonly Option<bool> _yes = new("--yes") { Description = "Do not ask." };

    /// <summary>Creates the command.</summary>
    public AgentRunCommand(CommandEnvironment environment)
        : base("run", "Run one of the commands that a resource's agent brings with it.", environment)
    {
        Add(_resource);
        Add(_command);
        _arguments.AddTo(this);
        Add(_on);
        Add(_yes);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl agent run data", "Lists the commands for the resource data."),
        ("mkctl agent run data verify", "Compares the copies of that volume."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(2);

    /// <summary>Lists an agent's commands.</summary>
    public static TextTable TableOf(AgentInfo agent)
    {
        var table = new TextTable("COMMAND", "PURPOSE");
        foreach (var command in agent.Commands)
        {
            table.Add(command.Name, command.Summary);
            foreach (var argument in command.Arguments)
            {
                table.AddNote($"{argument.Name}={CommandArguments.Describe(argument)}", Tone.Faint);
            }
        }

        return table;
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_resource);
        var resource = (await session.ReadStatusAsync($"Looking for {name}", cancellation)).Resources
            .FirstOrDefault(one => one.Name == name)
            ?? throw new CommandFailure(
                ExitCodes.NotFound, $"No resource is named '{name}'.", "See 'mkctl get resources'.");
        var asked = new GetAgentRequest { Node = session.Value(_on) ?? BestNodeOf(resource), Agent = resource.Agent };
        var described = await session.ReadAsync(
            $"Asking for {asked.Agent}",
            (via, options) => new NodeDriverService.NodeDriverServiceClient(via).GetAgentAsync(asked, options),
            cancellation);
        if (session.OptionalValue(_command) is not { } wanted)
        {
            session.Print(described, described.Agent.Commands.Select(one => one.Name), () => List(session, described));
            return ExitCodes.Ok;
        }

        var command = Find(described.Agent, wanted);
        var request = new InstructResourceRequest { Node = asked.Node, Resource = name, Command = command.Name };
        request.Arguments.Add(CommandArguments.Check(command, _arguments.Read(session)));
        Confirm(session, command);
        var answer = await StorageCalls.InstructAsync(session, request, cancellation);
        session.Print(answer, [$"Resource/{name}"], () => Show(session, request, answer));
        return ExitCodes.Ok;
    }

    private static string BestNodeOf(ResourceStatus resource) => resource.Instances
        .Where(one => one.State == RunState.Started).OrderByDescending(one => (one.Promoted, one.PromotionScore))
        .FirstOrDefault()?.Node
        ?? throw new CommandFailure(
            ExitCodes.Refused, $"{resource.Name} is not running.", $"See 'mkctl why {resource.Name}'.");

    private static void List(CommandSession session, GetAgentResponse described)
    {
        if (described.Agent.Commands.Count == 0)
        {
            session.Remark($"{described.Agent.Name} has no commands of its own.");
            return;
        }

        TableOf(described.Agent).Write(session.Out, session.Style, session.TableWidth);
    }

    private static void Show(CommandSession session, InstructResourceRequest request, InstructResourceResponse answer)
    {
        session.Out.WriteLine(SafeText.Line($"{request.Command} of {request.Resource} succeeded on {request.Node}."));
        foreach (var (name, value) in answer.Results.OrderBy(one => one.Key, StringComparer.Ordinal))
        {
            session.Out.WriteLine(SafeText.Lines($"{name}: {value}"));
        }
    }

    /// <summary>An agent may pass over a command that it does not know, and that would look like a success.</summary>
    private AgentCommandInfo Find(AgentInfo agent, string wanted) =>
        agent.Commands.FirstOrDefault(one => one.Name == wanted) ?? throw CommandFailure.Usage(
            _command.Name, wanted,
            $"a command of {agent.Name}: "
                + string.Join(", ", agent.Commands.Select(one => one.Name).DefaultIfEmpty("it has none")));

    private void Confirm(CommandSession session, AgentCommandInfo command)
    {
        if (command.Warning.Length == 0 || session.Value(_yes))
        {
            return;
        }

        session.Remark(command.Warning);
        if (!Confirmation.Confirms(session, "Continue? [y/N] ", "y", _yes.Name))
        {
            throw new CommandFailure(ExitCodes.Refused, "Nothing was done.");
        }
    }
}
