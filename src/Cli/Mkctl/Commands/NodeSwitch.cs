using System.CommandLine;
using Google.Protobuf;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.V1;
using Client = Microkernel.V1.OperationService.OperationServiceClient;

namespace Microkernel.Cli.Commands;

/// <summary>What can be set of a node, and taken back.</summary>
/// <param name="Name">Name of the command.</param>
/// <param name="Description">What it does.</param>
/// <param name="Example">A line to learn from.</param>
/// <param name="SetAsync">Asks the cluster for it.</param>
/// <param name="Begun">Said, after the node's name, when the cluster has taken it.</param>
/// <param name="Done">Said when it is done.</param>
/// <param name="Target">The state that it brings about.</param>
/// <param name="Undo">The command that takes it back, without the node.</param>
/// <param name="SupposeAsync">Returns the question where it would lead to; null where nobody can tell.</param>
internal sealed record NodeSwitch(
    string Name, string Description, (string Line, string Remark) Example,
    Func<CommandSession, string, CancellationToken, Task<NodeSwitch.Answer>> SetAsync, string Begun, string Done,
    NodeTarget Target, string Undo,
    Func<CommandSession, string, CancellationToken, Task<GetPlanRequest>>? SupposeAsync = null)
{
    /// <summary>Gets the option by which a shutdown says that the host is not to be powered on again.</summary>
    public static Option<bool> PowersOff { get; } = new("--powers-off") { Hidden = true };

    /// <summary>Gets whether nothing is to run on the node afterwards.</summary>
    public bool Empties => Target.Empties();

    /// <summary>Gets <c>mkctl standby</c>.</summary>
    public static NodeSwitch Standby { get; } = new(
        "standby", "Move all resources off a node and keep them off. The node keeps voting.",
        ("mkctl standby vapp1 --wait", "Waits until no resource runs on vapp1, so that you can work on it."),
        (session, node, cancellation) => SetStandbyAsync(session, node, standby: true, cancellation),
        "goes into standby, and its resources move away: follow it with 'mkctl status'.",
        "is in standby, and nothing runs there.",
        NodeTarget.Standby,
        "mkctl unstandby", (_, node, _) => Task.FromResult(new GetPlanRequest { StandbyNodes = { node } }));

    /// <summary>Gets <c>mkctl unstandby</c>.</summary>
    public static NodeSwitch Unstandby { get; } = new(
        "unstandby", "Let a node run resources again.",
        ("mkctl unstandby vapp1", "When the work is done."),
        (session, node, cancellation) => SetStandbyAsync(session, node, standby: false, cancellation),
        "is out of standby and may run resources again.", "is out of standby, and no resource is moving.",
        NodeTarget.Active,
        "mkctl standby", (_, node, _) => Task.FromResult(new GetPlanRequest { ActiveNodes = { node } }));

    /// <summary>Gets <c>mkctl node down</c>.</summary>
    public static NodeSwitch Down { get; } = new(
        "down",
        "Take a node out of service. Its resources move away, and it can be switched off without being fenced.",
        ("mkctl node down vapp1 --wait", "Waits until vapp1 can be switched off without being fenced."),
        (session, node, cancellation) => SetLeaveAsync(session, node, leave: true, cancellation),
        "is leaving. You can switch it off once 'mkctl status' shows it as offline.",
        "is offline and may be switched off.",
        NodeTarget.Offline, "mkctl node up", SupposeLeaveAsync);

    /// <summary>Gets <c>mkctl node up</c>.</summary>
    public static NodeSwitch Up { get; } = new(
        "up", "Put a node back into service after 'mkctl node down'.",
        ("mkctl node up vapp1", "When it is up again."),
        (session, node, cancellation) => SetLeaveAsync(session, node, leave: false, cancellation),
        "joins as soon as its heartbeats arrive.", "is online.",
        NodeTarget.Online, "mkctl node down");

    private static async Task<GetPlanRequest> SupposeLeaveAsync(
        CommandSession session, string name, CancellationToken cancellation)
    {
        var nodes = await DeclaredObjects.FindAsync(session, [$"node/{name}"], cancellation);
        return new GetPlanRequest { Objects = { nodes.Select(one => new V1.Object(one) { Node = { Leave = true } }) } };
    }

    private static async Task<Answer> SetStandbyAsync(
        CommandSession session, string node, bool standby, CancellationToken cancellation)
    {
        var answer = await session.CallAsync(
            $"Setting {node} {(standby ? "standby" : "unstandby")}",
            (invoker, options) => new Client(invoker).SetStandbyAsync(
                new SetStandbyRequest { Node = node, Standby = standby, Force = session.IsForced }, options),
            cancellation);
        return new(answer, answer.Revision, answer.Obstacles);
    }

    private static async Task<Answer> SetLeaveAsync(
        CommandSession session, string node, bool leave, CancellationToken cancellation)
    {
        var answer = await session.CallAsync(
            $"Asking {node} to go {(leave ? "down" : "up")}",
            (invoker, options) => new Client(invoker).SetLeaveAsync(
                new SetLeaveRequest
                {
                    Node = node,
                    Leave = leave,
                    Force = session.IsForced,
                    PowersOff = leave && session.Value(PowersOff),
                },
                options),
            cancellation);
        return new(answer, answer.Revision, answer.Obstacles);
    }

    /// <summary>A response, with the fields that both kinds have.</summary>
    public sealed record Answer(IMessage Message, long Revision, IEnumerable<string> Obstacles);
}
