using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

/// <summary>One call of an agent within an action.</summary>
/// <param name="Began">The store when the action began.</param>
/// <param name="Before">The record when the action began.</param>
/// <param name="FileError">Why a probe lacks one of its Files; otherwise null.</param>
internal sealed record ActionStep(
    ExecuteRequest Request, ResourceDefinition Definition, bool IsOfLeader, ClusterSnapshot Began,
    ResourceRecord Before, string? FileError)
{
    public Order Kind => Request.Order;

    /// <summary>A further call. It needs its own id, because a driver answers a known id with the old result.</summary>
    public ActionStep Then(Order kind, string? name = null, ResourceDefinition? definition = null) => this with
    {
        Definition = definition ?? Definition,
        Request = new(Request)
        {
            Order = kind,
            OperationId = $"{Request.OperationId}-{name ?? ResourceOutcome.Name(kind)}",
        },
    };
}
