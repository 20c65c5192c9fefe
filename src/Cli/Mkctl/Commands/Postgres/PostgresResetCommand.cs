using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Postgres;

/// <summary><c>mkctl postgres reset</c>.</summary>
internal sealed class PostgresResetCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("DATABASE") { Description = "Name of the database." };

    /// <summary>Creates the command.</summary>
    public PostgresResetCommand(CommandEnvironment environment)
        : base("reset", "Have a stopped database accept data that you have restored or upgraded.", environment)
    {
        Add(_name);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl postgres reset pg", "At the next start, the hosts compare their copies, and the newest leads."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var status = await session.ReadStatusAsync($"Looking for {name}", cancellation);
        var gateway = DatabaseCalls.Find(status, name);
        if (!gateway.IsDatabase())
        {
            throw DatabaseMembers.NotFound(name);
        }

        if (status.Resources.Any(one => one.Name == $"{name}-patroni" && one.Instances.Count > 0))
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"{name} is running.",
                $"Stop it first: mkctl disable {name}-patroni --wait");
        }

        var node = gateway.Nodes.FirstOrDefault()
            ?? throw new CommandFailure(ExitCodes.Refused, $"{name} runs nowhere.", $"See 'mkctl why {name}'.");
        var request = new InstructResourceRequest { Node = node, Resource = name, Command = "admin-reset" };
        var answer = await DatabaseCalls.InstructAsync(session, request, cancellation);
        session.Print(answer, [$"Resource/{name}"], () => session.Out.WriteLine(
            $"{name} starts from the newest copy on its hosts: mkctl enable {name}-patroni"));
        return ExitCodes.Ok;
    }
}
