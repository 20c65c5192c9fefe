using Grpc.Core;
using Microkernel.Kernel;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Operations;

/// <summary>
/// Passes an operator's command for one resource on this node to its agent, under the resource's lock.
/// </summary>
internal sealed class AgentCommandRunner(
    ClusterTracker tracker, LocalResources local, ResourceWorkers workers, NodeIdentity self, StateWriter writer,
    SecretVault vault, FencingCoordinator fencing, KernelContext kernel)
{
    /// <summary>Has the agent do it, and waits for its end.</summary>
    /// <exception cref="RpcException">Nothing was done; the table of the method says which code means what.</exception>
    public async Task<InstructResourceResponse> InstructAsync(InstructResourceRequest request)
    {
        if (request.Command.Length == 0)
        {
            throw new RpcException(
                new Status(StatusCode.InvalidArgument, "command: got none, expected one, such as 'resolve'"));
        }

        // A driver's handler asks by the name that its agent knows.
        request.Resource = tracker.Current.Renamed.NameOf(request.Resource);
        if (tracker.Current.Find(Object.SpecOneofCase.Resource, request.Resource) is null)
        {
            throw new RpcException(new Status(StatusCode.NotFound, $"no Resource is named '{request.Resource}'"));
        }

        if (request.Command == ManualActionPolicy.Command)
        {
            await AdmitTestAsync(request);
        }
        else if (request.AskingNode.Length == 0 && local.Find(request.Resource) is not { State: RecordedState.Started })
        {
            throw new RpcException(new Status(
                StatusCode.FailedPrecondition, $"{request.Resource} is not active on {self.Node}"));
        }

        var action = new ExecuteRequest
        {
            Resource = request.Resource,
            Order = Order.Notify,
            Reason = $"an operator asked it to {request.Command}",
            Notification = { request.Arguments },
        };
        action.Notification["command"] = request.Command;
        var result = await workers.ExecuteOwnIfAsync(action, () => !MayLosePower(request.AskingNode))
            ?? throw new RpcException(new Status(StatusCode.Unavailable, $"{request.AskingNode} is being fenced"));
        if (result.Succeeded && ManualActionPolicy.ActionOf(request) == "stop")
        {
            await MarkTestedAsync(request.Resource, null);
        }

        if (result.Succeeded && ManualActionPolicy.ActionOf(request) is "stop" or "demote")
        {
            await MarkRoleTestedAsync(request.Resource, isClaimed: false);
        }

        return new InstructResourceResponse
        {
            Succeeded = result.Succeeded,
            Reason = result.Reason,
            Duration = result.Duration,
            Results = { result.Results },
        };
    }

    /// <summary>If this node outdated its copy for such a node, no usable copy might be left.</summary>
    private bool MayLosePower(string node) =>
        fencing.MayLosePower(node) || tracker.Current.Members.GetValueOrDefault(node)?.State == MemberState.Offline;

    /// <summary>A start or promotion claims first and compares then, so of two at once one is refused.</summary>
    private async Task AdmitTestAsync(InstructResourceRequest request)
    {
        ManualActionPolicy.Check(tracker.Current, request, self.Node);
        var action = ManualActionPolicy.ActionOf(request);
        if (action is not ("start" or "promote"))
        {
            return;
        }

        var before = local.Find(request.Resource) ?? new();
        var addsRole = action == "promote" && !Claims.IncludesRole(before);
        await MarkTestedAsync(request.Resource, ResourceDefinition.Declared(tracker.Current, vault, request.Resource));
        if (addsRole)
        {
            await MarkRoleTestedAsync(request.Resource, isClaimed: true);
        }

        try
        {
            ManualActionPolicy.Check(await writer.ReadBarrierAsync(CancellationToken.None), request, self.Node);
        }
        catch (RpcException)
        {
            await MarkTestedAsync(request.Resource, null);
            if (addsRole)
            {
                await MarkRoleTestedAsync(request.Resource, isClaimed: false);
            }

            throw;
        }
    }

    private Task MarkTestedAsync(string resource, ResourceDefinition? definition) =>
        kernel.InvokeAsync(() => workers.Of(resource).MarkTestedAsync(definition));

    private Task MarkRoleTestedAsync(string resource, bool isClaimed) =>
        kernel.InvokeAsync(() => workers.Of(resource).MarkRoleTestedAsync(isClaimed));
}
