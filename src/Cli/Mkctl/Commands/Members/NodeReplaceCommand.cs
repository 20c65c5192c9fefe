using System.CommandLine;
using Microkernel.Cli.Bootstrap;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Output;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Members;

/// <summary><c>mkctl node replace</c>: gives the place of a machine that is gone to another one.</summary>
internal sealed class NodeReplaceCommand : ClusterCommand
{
    private readonly Argument<string> _node = new("NODE") { Description = "The node whose machine is gone." };
    private readonly Option<string?> _keep = new("--keep")
    {
        Description =
            "File that holds a copy of the node's objects until the new machine has joined. Default: "
            + "NODE.replaced.yaml.",
        HelpName = "FILE",
    };

    /// <summary>Creates the command.</summary>
    public NodeReplaceCommand(CommandEnvironment environment)
        : base(
            "replace",
            "Replace a node's lost machine with a new one. Prints the command to run there, and waits.",
            environment)
    {
        Add(_node);
        Add(_keep);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
        [("mkctl node replace vapp2", "The new machine gets its constraints, fencing levels and attributes.")];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var node = session.Value(_node);
        var answer = await KeepPlaceAsync(session, new ReplaceNodeRequest { Node = node }, cancellation);
        var file = Path.GetFullPath(session.Value(_keep) ?? $"{node}.replaced.yaml");
        File.WriteAllText(file, ManifestWriter.ToYaml(
            NodeReferences.Of(node, await DeclaredObjects.ListAsync(session, null, cancellation)).Kept));

        var line = await JoinCommandLine.CreateAsync(session, node, answer.Witness, lifetime: null, cancellation);
        session.Print(StructuredResult.Of(
            ("node", node), ("run", line), ("kept", file)), [line], () => session.Out.WriteLine(line));
        session.Out.Flush();
        session.Remark("Run this on the new machine. The node stays configured even if you interrupt this command.");
        session.Remark(
            $"{node} keeps its fence devices. If the new machine has another BMC or outlet, correct them first.");
        await NodeAddCommand.UntilOnlineAsync(session, node, cancellation);
        File.Delete(file);
        session.Remark($"{node} is online with the old machine's configuration. Check its fencing: mkctl drill");
        return ExitCodes.Ok;
    }

    /// <summary>Has the cluster take a node's machine out and keep its place.</summary>
    public static Task<ReplaceNodeResponse> KeepPlaceAsync(
        CommandSession session, ReplaceNodeRequest request, CancellationToken cancellation) => session.CallAsync(
            $"Taking {request.Node} out",
            (invoker, options) => new IdentityService.IdentityServiceClient(invoker).ReplaceNodeAsync(request, options),
            cancellation);
}
