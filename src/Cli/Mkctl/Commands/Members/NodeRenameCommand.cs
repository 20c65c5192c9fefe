using System.CommandLine;
using Microkernel.Cli.Bootstrap;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Members;

/// <summary><c>mkctl node rename</c>: lets an offline node join again under another name.</summary>
internal sealed class NodeRenameCommand : ClusterCommand
{
    private readonly Argument<string> _node = new("NODE") { Description = "The node; it has to be offline." };
    private readonly Argument<string> _newName = new("NEW-NAME") { Description = "Its new name." };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Show what would be changed and restarted. This works even while the node is online.",
    };

    private readonly WaitOption _wait = new();

    /// <summary>Creates the command.</summary>
    public NodeRenameCommand(CommandEnvironment environment)
        : base(
            "rename",
                "Rename a node and update all references to it. Prints the command with which its host joins again.",
            environment)
    {
        Add(_node);
        Add(_newName);
        _wait.AddTo(this);
        Add(_dryRun);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl node rename vapp2 east --dry-run", "Lists what refers to vapp2, and what would be restarted."),
        ("mkctl node rename vapp2 east --wait",
            "Run it after 'mkctl node down vapp2 --wait'. Waits until east is online."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var request = new ReplaceNodeRequest
        {
            Node = session.Value(_node),
            NewName = session.Value(_newName),
            DryRun = session.Value(_dryRun),
        };
        if (request.NewName.Length == 0)
        {
            throw CommandFailure.Usage("NEW-NAME", request.NewName, "a name");
        }

        var answer = await NodeReplaceCommand.KeepPlaceAsync(session, request, cancellation);
        foreach (var warning in answer.Warnings)
        {
            session.Remark($"warning: {warning}", Tone.Warning);
        }

        if (request.DryRun)
        {
            session.Print(answer, answer.Changed, () =>
            {
                session.Out.WriteLine($"Node/{request.Node} renamed to {request.NewName} (dry run)");
                answer.Changed.ToList().ForEach(title => session.Out.WriteLine($"{title} configured (dry run)"));
            });
            return ExitCodes.Ok;
        }

        var line = await JoinCommandLine.CreateAsync(
            session, request.NewName, answer.Witness, lifetime: null, cancellation) + " --force";
        session.Print(
            StructuredResult.Of(("node", request.NewName), ("run", line)), [line], () => session.Out.WriteLine(line));
        session.Out.Flush();
        session.Remark(
            $"{request.Node} is named {request.NewName} now. On its host, stop microkerneld, move /var/lib/microkernel/raft away, and run this.");
        if (_wait.IsGiven(session))
        {
            await NodeAddCommand.UntilOnlineAsync(session, request.NewName, cancellation);
            session.Remark($"{request.NewName} is online.");
        }

        return ExitCodes.Ok;
    }
}
