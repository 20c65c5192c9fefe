using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl agent test</c>: runs one action of a resource's agent by hand and shows what it did.</summary>
internal sealed class AgentTestCommand : ClusterCommand
{
    private readonly Argument<string> _resource = new("RESOURCE")
    {
        Description = "The resource, whose parameters the agent gets.",
    };

    private readonly Argument<string> _action = new("ACTION")
    {
        Description = "start, stop, monitor, promote, demote or validate-all.",
        HelpName = "ACTION",
    };

    private readonly Option<string?> _on = new("--on")
    {
        Description = "The node to run it on. Default: where the resource runs, else one that is online.",
        HelpName = "NODE",
    };

    /// <summary>Creates the command.</summary>
    public AgentTestCommand(CommandEnvironment environment)
        : base(
            "test",
            "Run one action of an OCF agent or an init script by hand. Administrators also see an OCF agent's trace.",
            environment)
    {
        Add(_resource);
        Add(_action);
        Add(_on);
        _action.AcceptOnlyFromAmong("start", "stop", "monitor", "promote", "demote", "validate-all");
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl agent test web monitor", "Why does the check fail?"),
        ("mkctl agent test web start --on vapp2", "After 'mkctl disable web'; then test stop as well."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var (resource, action) = (session.Value(_resource), session.Value(_action));
        var node = session.Value(_on) ?? await NodeAsync(session, resource, cancellation);
        var request = new InstructResourceRequest
        {
            Node = node,
            Resource = resource,
            Command = "test",
            Arguments = { ["action"] = action },
        };
        var answer = await session.CallAsync(
            $"Running {action} of {resource} on {node}",
            (invoker, options) =>
                new NodeDriverService.NodeDriverServiceClient(invoker).InstructResourceAsync(request, options),
            cancellation);
        if (answer is { Succeeded: true, Reason: "" })
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"The agent of {resource} cannot run single actions.",
                "Only OCF agents (ocf:...), init scripts (lsb:...) and checks (check:...) can.");
        }

        session.Print(answer, [$"Resource/{resource}"], () => session.Out.WriteLine(SafeText.Lines(answer.Reason)));
        return answer.Succeeded ? ExitCodes.Ok : ExitCodes.Failed;
    }

    private static async Task<string> NodeAsync(CommandSession session, string resource, CancellationToken cancellation)
    {
        var status = await session.ReadStatusAsync($"Asking where {resource} runs", cancellation);
        return status.Resources.FirstOrDefault(found => found.Name == resource)?.Nodes.FirstOrDefault()
            ?? status.AnyHost()?.Name
            ?? throw new CommandFailure(ExitCodes.Unreachable, "No node that runs resources is online.");
    }
}
