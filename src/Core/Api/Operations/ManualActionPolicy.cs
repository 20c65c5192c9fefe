using Grpc.Core;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Operations;

/// <summary>Decides when an operator may safely run a single action of an agent by hand.</summary>
internal static class ManualActionPolicy
{
    /// <summary>The command of InstructResource; its argument "action" names the action.</summary>
    public const string Command = "test";

    private static readonly string[] Harmless = ["monitor", "validate-all"];

    /// <summary>The action that a request tests; empty if it is no test.</summary>
    public static string ActionOf(InstructResourceRequest request) =>
        request.Command == Command ? request.Arguments.GetValueOrDefault("action") ?? "" : "";

    /// <summary>Refuses what would fight with the cluster, or run a resource twice.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION, with what to do first.</exception>
    public static void Check(ClusterSnapshot snapshot, InstructResourceRequest request, string node)
    {
        var action = request.Arguments.GetValueOrDefault("action") ?? "";
        if (Harmless.Contains(action))
        {
            return;
        }

        var resource = snapshot.Find(Object.SpecOneofCase.Resource, request.Resource)!;
        var group = snapshot.OfKind(Object.SpecOneofCase.Group)
            .FirstOrDefault(candidate => candidate.Group.Members.Contains(request.Resource));
        if (snapshot.IsManaged(resource) && !resource.Resource.IsDisabled(group?.Group))
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition,
                $"the cluster manages {request.Resource} and would undo it: mkctl disable {request.Resource}"));
        }

        var takesRole = action == "promote" && snapshot.CloneOf(request.Resource)?.Promotable is not null;
        var promotion = new Node.V1.ExecuteRequest { Resource = request.Resource, Order = Node.V1.Order.Promote };
        if (takesRole && new ClaimCheck(snapshot, node, promotion).AgainstClaim() is { } refusal)
        {
            throw new RpcException(new Status(
                StatusCode.FailedPrecondition, $"{refusal.Reason}: a second primary could corrupt its data"));
        }

        var names = Aliases.Of(snapshot, request.Resource).Concat(takesRole ? [] : [request.Resource]).ToList();
        var elsewhere = ActiveState.Anywhere(snapshot)
            .Concat(snapshot.Resources.Notable
                .Where(pair => pair.Value.Kept == Node.V1.KeptClaim.Tested && Claims.IsHeld(snapshot, pair.Key)))
            .Where(pair => pair.Key.Node != node && names.Contains(InstanceNames.ResourceOf(pair.Key.Resource)))
            .ToList();
        if (action is "start" or "promote" && elsewhere is [var (at, _), ..])
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition,
                $"{at.Resource} is active on {at.Node}: a second one could corrupt its data"));
        }
    }
}
