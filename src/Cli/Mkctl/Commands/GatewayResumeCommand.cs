using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl gateway resume</c>.</summary>
internal sealed class GatewayResumeCommand : ClusterCommand
{
    private readonly Argument<string> _resource = new("RESOURCE") { Description = "The gateway's resource." };

    private readonly Option<string?> _leader = new("--leader")
    {
        Description = "The member that has the newest data. Patroni makes it the primary, and rewinds the others.",
        HelpName = "NODE",
    };

    /// <summary>Creates the command.</summary>
    public GatewayResumeCommand(CommandEnvironment environment)
        : base("resume", "Serve a gateway's keys again after a restore or a recovery.", environment)
    {
        Add(_resource);
        Add(_leader);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl gateway resume patroni-store", "For a database, this is refused, and names the last leader."),
        ("mkctl gateway resume patroni-store --leader vapp2", "vapp2 was the last primary."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_resource);
        var status = await session.ReadStatusAsync($"Looking for {name}", cancellation);
        var gateway = status.Resources.FirstOrDefault(one => one.Name == name && one.Agent == "etcd:gateway")
            ?? throw new CommandFailure(
                ExitCodes.NotFound, $"No gateway is named '{name}'.", "See 'mkctl get resources'.");
        var request = new InstructResourceRequest
        {
            Node = gateway.Nodes.FirstOrDefault()
                ?? throw new CommandFailure(ExitCodes.Refused, $"{name} runs nowhere.", $"See 'mkctl why {name}'."),
            Resource = name,
            Command = "admin-resume",
            Arguments = { ["leader"] = session.Value(_leader) ?? "" },
        };
        var answer = await StorageCalls.TryInstructAsync(session, request, cancellation);
        if (!answer.Succeeded)
        {
            throw new CommandFailure(ExitCodes.Refused, $"{name}: {answer.Reason}.");
        }

        session.Print(answer, [$"Resource/{name}"], () => session.Out.WriteLine($"{name} serves its keys again."));
        return ExitCodes.Ok;
    }
}
