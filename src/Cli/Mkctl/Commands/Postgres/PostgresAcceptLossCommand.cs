using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Postgres;

/// <summary><c>mkctl postgres accept-loss</c>.</summary>
internal sealed class PostgresAcceptLossCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("DATABASE") { Description = "Name of the database." };
    private readonly Argument<string> _node = new("NODE") { Description = "The node whose stale copy is to lead." };

    /// <summary>Creates the command.</summary>
    public PostgresAcceptLossCommand(CommandEnvironment environment)
        : base("accept-loss", "Promote a stale copy. The writes that it lacks are lost for good.", environment)
    {
        Add(_name);
        Add(_node);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl postgres accept-loss pg vapp2", "If the former primary returns, it is rewound to vapp2's data."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var (name, node) = (session.Value(_name), session.Value(_node));
        DatabaseCalls.Find(await session.ReadStatusAsync($"Looking for {name}", cancellation), name);
        var request = new InstructResourceRequest { Node = node, Resource = name, Command = "admin-accept-loss" };
        var answer = await DatabaseCalls.InstructAsync(session, request, cancellation);
        var done = await WaitOption.UntilAsync(
            session, $"Promoting {name}",
            status => PrimaryOf(status) is null ? "Patroni has yet to promote it" : null, cancellation);
        session.Print(
            answer, [$"Resource/{name}"], () => session.Out.WriteLine($"{name} is promoted on {PrimaryOf(done)}."));
        return ExitCodes.Ok;

        string? PrimaryOf(GetStatusResponse status) => DatabaseCalls.Find(status, name).Instances
            .FirstOrDefault(one => one is { Promoted: true, State: RunState.Started, PromotionScore: > 0 })?.Node;
    }
}
