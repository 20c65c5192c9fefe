using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.Cli.Plans;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Backups;

/// <summary>Shows what a restored cluster has found on its hosts, beside what it would make of them.</summary>
internal static class RestoreFindings
{
    public const string FileDiffers = "MK-FILE-DIFFERS";

    private static readonly string[] Codes =
        ["MK-UNDECLARED", "MK-RESOURCE-MULTIPLE", "MK-GATEWAY-HELD", "MK-SUPERSEDED", "MK-DRIVER-MISSING", FileDiffers];

    public static bool IsUnknown(NodeStatus node) => node.State is not (NodeState.Online or NodeState.Offline);

    public static void Show(CommandSession session, GetStatusResponse status, GetPlanResponse plan)
    {
        var nodes = new TextTable("NODE", "FOUND");
        foreach (var node in status.Nodes)
        {
            nodes.Add(node.Name, Found(node));
        }

        var resources = new TextTable("RESOURCE", "DECLARED", "FOUND");
        foreach (var resource in status.Resources)
        {
            var declared = resource.Disabled || resource.Deleted ? "stopped" : "running";
            resources.Add(resource.Name, declared, Found(resource));
        }

        foreach (var table in new[] { nodes, resources }.Where(table => table.Count > 0))
        {
            table.Write(session.Out, session.Style, session.TableWidth);
            session.Out.WriteLine();
        }

        foreach (var problem in status.Problems.Where(problem => Codes.Contains(problem.Code)))
        {
            session.Out.WriteLine(SafeText.Lines($"{problem.Code}: {problem.Message}\n  {problem.Remedy}"));
            session.Out.WriteLine();
        }

        session.Out.WriteLine("Plan:");
        PlanView.Show(session, new GetPlanResponse { Actions = { plan.Actions }, Notices = { plan.Notices } });
    }

    private static Cell Found(NodeStatus node) => node switch
    {
        { State: NodeState.Online, Standby: true } => new Cell("online, but declared in standby", Tone.Warning),
        { State: NodeState.Online } => "online",
        { State: NodeState.Joining } => new Cell("not probed yet", Tone.Warning),
        { State: NodeState.Offline } => "offline",
        { Witness: true } => new Cell("has not reported; a witness is not fenced, so switch it off", Tone.Warning),
        _ => new Cell("has not reported; it must be fenced before anything starts", Tone.Warning),
    };

    private static string Found(ResourceStatus resource)
    {
        List<string> found =
        [
            .. resource.Instances.Select(instance => $"{StateOf(instance)} on {instance.Node}"),
            .. resource.UnknownOn.Keys.Select(node => $"unknown on {node}"),
        ];
        return found.Count == 0 ? "not found" : string.Join(", ", found.Distinct());
    }

    private static string StateOf(InstanceStatus instance) => instance switch
    {
        { Unconfirmed: true } or { State: RunState.Unclean } => "unknown",
        { State: RunState.Started } => instance.Promoted ? "promoted" : "running",
        _ => $"{instance.State}".ToLowerInvariant(),
    };
}
