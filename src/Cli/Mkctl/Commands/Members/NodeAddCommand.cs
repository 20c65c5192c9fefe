using System.CommandLine;
using Microkernel.Cli.Bootstrap;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Members;

/// <summary><c>mkctl node add</c>: says what to type on a new host, and waits for it if asked to.</summary>
internal sealed class NodeAddCommand : ClusterCommand
{
    private readonly Argument<string> _node = new("NAME") { Description = "Name of the new node." };
    private readonly Option<bool> _witness = new("--witness")
    {
        Description =
        "Add a witness, which votes but runs no resources."
    };
    private readonly Option<TimeSpan?> _lifetime = OptionValues.Duration(
        "--lifetime", "How long the join command is valid, at most 30 days. Default: 1h.");

    private readonly WaitOption _wait = new();

    /// <summary>Creates the command.</summary>
    public NodeAddCommand(CommandEnvironment environment)
        : base("add", "Add a host to the cluster: prints the command to run there.", environment)
    {
        Add(_node);
        Add(_witness);
        Add(_lifetime);
        _wait.AddTo(this);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl node add vapp3 --wait", "Waits until vapp3 has joined and is online."),
        ("ssh root@vapp3 \"$(mkctl node add vapp3)\"",
            "Does both steps at once, if you can reach the new host with ssh."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var node = session.Value(_node);
        var status = await session.ReadStatusAsync($"Looking for {node}", cancellation);
        if (status.Nodes.Any(one => one.Name == node && one is { Id: > 0, CoreEpoch: > 0 })
            && !status.Pending.Any(one => one.Kind == PendingKind.Join && one.About?.Name == node))
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"{node} is already a node of this cluster, so no other host can join as {node}.",
                $"If its host was reinstalled or is gone: mkctl node replace {node}");
        }

        var line = await JoinCommandLine.CreateAsync(
            session, node, session.Value(_witness), session.Value(_lifetime), cancellation);
        session.Print(StructuredResult.Of(("node", node), ("run", line)), [line], () => session.Out.WriteLine(line));
        if (_wait.IsGiven(session))
        {
            session.Out.Flush();
            await UntilOnlineAsync(session, node, cancellation);
            session.Remark($"{node} is online.");
        }
        else if (session.IsForPeople)
        {
            session.Remark($"Run this on {node}; it can be used once.");
        }

        return ExitCodes.Ok;
    }

    /// <summary>Waits until a node has joined, has caught up and is online.</summary>
    public static Task<GetStatusResponse> UntilOnlineAsync(
        CommandSession session, string node, CancellationToken cancellation) => WaitOption.UntilAsync(
            session, $"Waiting for {node}",
            status => status.Nodes.FirstOrDefault(candidate => candidate.Name == node) switch
            {
                null => "it has not joined yet",
                { State: NodeState.Online } => null,
                var known => $"it is {known.State.ToString().ToLowerInvariant()}: {known.Reason}",
            },
            cancellation);
}
