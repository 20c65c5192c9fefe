using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Plans;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Members;

/// <summary>
/// <c>mkctl node remove</c>: has the cluster empty a node and take it out. What refers to the node is looked for before
/// anything moves.
/// </summary>
internal sealed class NodeRemoveCommand : ClusterCommand
{
    private readonly Argument<string> _node = new("NODE") { Description = "The node." };

    private readonly Option<bool> _withReferences = new("--with-references")
    {
        Description = "Also delete the objects that refer to the node, such as its fencing levels and constraints.",
    };

    private readonly Option<bool> _yes = new("--yes", "-y") { Description = "Do not ask for confirmation." };

    private readonly DryRunOption _dryRun = new();

    /// <summary>Creates the command.</summary>
    public NodeRemoveCommand(CommandEnvironment environment)
        : base("remove", "Move all resources off a node, and then remove it from the cluster permanently.", environment)
    {
        Add(_node);
        Add(_withReferences);
        Add(_yes);
        Add(_dryRun);
        AddForce();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl node remove vapp3", "Lists what refers to vapp3, and asks. Then stop microkerneld there."),
        ("mkctl node remove vapp3 --with-references --yes", "Skips the confirmation, for use in scripts."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(10);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var node = session.Value(_node);
        var status = await session.ReadStatusAsync("Asking for the status", cancellation);
        if (status.Nodes.All(known => known.Name != node))
        {
            throw new CommandFailure(
                ExitCodes.NotFound, $"There is no node {node}.",
                $"There are {string.Join(", ", status.Nodes.Select(n => n.Name))}.");
        }

        var references = NodeReferences.Of(
            node, await DeclaredObjects.ListAsync(session, null, cancellation)).Dependents;
        var request = new RemoveNodeRequest
        {
            Node = node,
            WithReferences = references.Count > 0,
            Force = session.IsForced,
        };
        if (session.Value(_dryRun))
        {
            request.WithReferences = session.Value(_withReferences);
            return await PlanView.DryRunAsync(
                session, new GetPlanRequest { StandbyNodes = { node }, CheckedRemoval = request }, cancellation);
        }

        if (!IsWanted(session, node, references))
        {
            session.Remark("Nothing was changed.");
            return ExitCodes.Failed;
        }

        var continues =
            $"the cluster continues: follow it with 'mkctl status', or cancel it with 'mkctl cancel {node}'.";
        try
        {
            await session.CallAsync(
                $"Draining and removing {node}",
                (invoker, options) => new IdentityService.IdentityServiceClient(invoker)
                    .RemoveNodeAsync(request, options),
                cancellation);
        }
        catch (OperationCanceledException)
        {
            session.Remark($"Stopped waiting; {continues}");
            throw;
        }
        catch (CommandFailure e) when (e.ExitCode is ExitCodes.Conflict or ExitCodes.Timeout)
        {
            throw new CommandFailure(e.ExitCode == ExitCodes.Timeout
                ? e.ExitCode
                : ExitCodes.Failed, e.Message, $"While it is pending, {continues}");
        }
        catch (CommandFailure e) when (e.ExitCode == ExitCodes.Unreachable && status is { Quorate: true }
            && status.Node == node)
        {
            throw new CommandFailure(
                e.ExitCode, $"{node} has lost contact with the cluster, which is expected once it is removed.",
                "Check with 'mkctl status' on another node.", e.Details);
        }
        catch (CommandFailure e) when (e.ExitCode == ExitCodes.NotFound)
        {
            // The call was repeated after a change of the leader, which had done it.
        }

        session.Print(
            new RemoveNodeResponse(), [$"Node/{node}"],
            () => session.Out.WriteLine($"{node} is out of the cluster. Disable microkerneld and its drivers there."));
        return ExitCodes.Ok;
    }

    private bool IsWanted(CommandSession session, string node, IReadOnlyCollection<V1.Object> references)
    {
        var names = references.Select(o => o.Title()).ToList();
        var canAsk = session.Terminal is { InIsTerminal: true, ErrorIsTerminal: true } && !session.Value(_yes);
        if (names.Count > 0 && !session.Value(_withReferences))
        {
            return canAsk
                ? Confirmation.Confirms(
                    session, $"{string.Join(", ", names)} refer to {node}. Remove {node} and these? [y/N] ", "y",
                    "--with-references")
                : throw new CommandFailure(
                    ExitCodes.Refused, $"Other objects refer to {node}; nothing was changed.",
                    $"To delete them too: mkctl node remove {node} --with-references", names);
        }

        return !canAsk
            || Confirmation.Confirms(session,
                $"{node} will leave the cluster permanently. Remove it? [y/N] ",
                "y", "--yes");
    }
}
