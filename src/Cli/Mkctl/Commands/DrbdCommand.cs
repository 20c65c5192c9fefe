using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary>
/// What can be ordered of a DRBD resource: <c>mkctl drbd resolve</c>, <c>verify</c>, <c>repair</c> and <c>resize</c>.
/// </summary>
internal sealed class DrbdCommand : ClusterCommand
{
    private readonly Argument<string> _resource = new("RESOURCE")
    {
        Description = "The resource, by its name in the cluster.",
    };

    private readonly Option<string> _keep = new("--keep")
    {
        Description =
            "The node whose data is kept. What was written on the others since they lost each other is thrown away.",
        HelpName = "NODE",
        Required = true,
    };

    private readonly (string Line, string Remark) _example;

    private DrbdCommand(
        string name, string description, (string Line, string Remark) example, CommandEnvironment environment)
        : base(name, description, environment)
    {
        _example = example;
        Add(_resource);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples => [_example];

    /// <summary>Creates <c>mkctl drbd</c>.</summary>
    public static Command Create(CommandEnvironment environment)
    {
        var resolve = new DrbdCommand(
            "resolve", "End a split brain: say whose data is kept.",
            ("mkctl drbd resolve disk --keep vapp1", "What vapp2 wrote since the two lost each other is thrown away."),
            environment);
        resolve.Add(resolve._keep);
        var repair = new DrbdCommand(
            "repair", "Make copies equal that a comparison found to differ.",
            ("mkctl drbd repair disk --keep vapp1", "Overwrites the copy of vapp2 while the disk stays in use."),
            environment);
        repair._keep.Description = "The node whose copy is right. Copies that differ from it are overwritten.";
        repair.Add(repair._keep);
        return new Command("drbd", "Replicated disks: what the cluster does not decide by itself.")
        {
            resolve,
            new DrbdCommand(
                "verify", "Compare the copies block by block, while they are used.",
                ("mkctl drbd verify disk", "A difference appears as a problem in 'mkctl status'."),
                environment),
            repair,
            new DrbdCommand(
                "resize", "Take the new size of the disks underneath, which have grown on every node.",
                ("mkctl drbd resize disk", "After lvextend on every node."), environment),
            new DrbdOutdateCommand(environment),
        };
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var resource = session.Value(_resource);
        var nodes = await NodesOfAsync(session, resource, cancellation);
        var keep = Options.Contains(_keep) ? session.Value(_keep)! : null;
        if (keep is not null && !nodes.Contains(keep))
        {
            throw CommandFailure.Usage("--keep", keep, $"a node on which {resource} runs: {string.Join(", ", nodes)}");
        }

        // Who gives in goes first: it waits for the other one. Any node with a copy can begin what concerns all.
        List<string> ordered = [.. keep is null ? nodes.Take(1) : nodes.OrderBy(node => node == keep)];
        var answer = await InstructAsync(session, resource, ordered, keep, cancellation);
        var told = ordered.ConvertAll(node => keep switch
        {
            null => $"{resource}: {Name} began on {node}; follow it with 'mkctl status'.",
            _ when keep == node => $"{node} keeps its data.",
            _ when Name == "repair" => $"{node} takes the data of {keep} if its copy differs; see 'mkctl status'.",
            _ => $"{node} throws its changes away and takes those of {keep}.",
        });
        session.Print(answer, [$"Resource/{resource}"], () => told.ForEach(session.Out.WriteLine));
        return ExitCodes.Ok;
    }

    private static async Task<IReadOnlyList<string>> NodesOfAsync(
        CommandSession session, string resource, CancellationToken cancellation)
    {
        var status = await session.ReadStatusAsync($"Looking for {resource}", cancellation);
        var found = status.Resources.FirstOrDefault(r => r.Name == resource)
            ?? throw new CommandFailure(
                ExitCodes.NotFound, $"No resource is named '{resource}'.", "See 'mkctl get resources'.");
        return found.Agent is not ("drbd:resource" or "drbd:volume")
            ? throw new CommandFailure(ExitCodes.Usage, $"{resource} is no DRBD resource: its agent is {found.Agent}.")
            : found.Nodes.Count == 0
                ? throw new CommandFailure(
                    ExitCodes.Refused, $"{resource} runs nowhere.", $"See 'mkctl why {resource}'.")
                : [.. found.Nodes.OrderByDescending(
                    node => found.Instances.FirstOrDefault(i => i.Node == node)?.PromotionScore ?? 0)];
    }

    private async Task<InstructResourceResponse> InstructAsync(
        CommandSession session, string resource, List<string> nodes, string? keep, CancellationToken cancellation)
    {
        var request = new InstructResourceRequest
        {
            Node = nodes[0],
            NextNodes = { nodes[1..] },
            Resource = resource,
            Command = Name,
        };
        if (keep is not null)
        {
            request.Arguments["keep"] = keep;
        }

        var answer = await session.CallAsync(
            $"{Name} {resource} on {string.Join(", ", nodes)}",
            (invoker, options) =>
                new NodeDriverService.NodeDriverServiceClient(invoker).InstructResourceAsync(request, options),
            cancellation);
        return answer.Succeeded
            ? answer
            : throw new CommandFailure(
                ExitCodes.Failed, $"{nodes[(int)answer.NextNodesInstructed]}: {answer.Reason}",
                "See 'mkctl status' for its current state.");
    }
}
