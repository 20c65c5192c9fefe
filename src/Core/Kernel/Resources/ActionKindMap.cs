using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Maps between the enums that name one action on its way from the plan to the record. All but the first belong to
/// released protocols or stored data, and so keep their own numbers; this table is the only translation between them.
/// </summary>
/// <param name="Planned">In the scheduler's plans and observations; null where it knows no such action.</param>
/// <param name="Dispatched">From the leader to the node.</param>
/// <param name="Recorded">In the node's record while it is under way.</param>
/// <param name="Action">From the node to its driver.</param>
/// <param name="Declared">In manifests, where its timeout stands.</param>
internal sealed record ActionKindMap(
    ActionKind? Planned, Order Dispatched, PendingOrder Recorded, ResourceAction Action, Operation Declared)
{
    private static readonly ActionKindMap[] All =
    [
        new(ActionKind.Probe, Order.Probe, default, ResourceAction.Monitor, Operation.Monitor),
        new(ActionKind.Start, Order.Start, PendingOrder.Start, ResourceAction.Start, Operation.Start),
        new(ActionKind.Stop, Order.Stop, PendingOrder.Stop, ResourceAction.Stop, Operation.Stop),
        new(ActionKind.Promote, Order.Promote, PendingOrder.Promote, ResourceAction.Promote, Operation.Promote),
        new(ActionKind.Demote, Order.Demote, PendingOrder.Demote, ResourceAction.Demote, Operation.Demote),
        new(
            ActionKind.MigrateTo, Order.MigrateTo, PendingOrder.MigrateTo, ResourceAction.MigrateTo,
            Operation.MigrateTo),
        new(
            ActionKind.MigrateFrom, Order.MigrateFrom, PendingOrder.MigrateFrom, ResourceAction.MigrateFrom,
            Operation.MigrateFrom),
        new(ActionKind.Reload, Order.Reload, PendingOrder.Reload, ResourceAction.Reload, Operation.Monitor),
        new(null, Order.Notify, default, ResourceAction.Notify, Operation.Notify),
        new(null, Order.Expect, default, default, Operation.Monitor),
    ];

    public static ActionKindMap Of(ActionKind planned) => Array.Find(All, row => row.Planned == planned)
        ?? throw new ArgumentOutOfRangeException(nameof(planned), planned, "expected an action on a resource");

    /// <exception cref="RpcException">INVALID_ARGUMENT: a newer leader sent what this core does not know.</exception>
    public static ActionKindMap Of(Order kind) => Array.Find(All, row => row.Dispatched == kind)
        ?? throw new RpcException(
            new Status(StatusCode.InvalidArgument, $"order: '{kind}': expected what can be done with a resource"));

    /// <summary>
    /// What a newer core recorded counts as a stop: the resource may be active, and nothing is built on it.
    /// </summary>
    public static ActionKindMap Of(PendingOrder recorded) =>
        Array.Find(All, row => row.Recorded == recorded) ?? Of(Order.Stop);
}
