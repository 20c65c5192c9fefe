using Microkernel.Api.Calls;
using Microkernel.Kernel;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Api.Applications;

/// <summary>Passes an operator's reload to each node that runs the resource, one after the other.</summary>
internal sealed class ReloadRequests(
    Reloader reloader, LocalResources local, StateWriter writer, NodeForwarder forwarder, NodeIdentity self,
    KernelContext kernel)
{
    public async Task<ReloadResponse> ReloadAsync(ReloadRequest request, CancellationToken ct)
    {
        var snapshot = await writer.ReadBarrierAsync(ct);
        if (!RequestedNames.MembersOf(snapshot, request.Resource).Contains(request.Resource))
        {
            throw CallErrors.Precondition($"{request.Resource} is a group: name one of its members");
        }

        var copies = ActiveState.Anywhere(snapshot).Select(copy => copy.Key)
            .Where(at => InstanceNames.ResourceOf(at.Resource) == request.Resource)
            .Where(at => request.Node.Length == 0 || at.Node == request.Node)
            .ToLookup(at => at.Node, at => at.Resource);
        if (copies.Count == 0)
        {
            forwarder.Other(request.Node);
            throw CallErrors.Precondition($"{request.Resource} does not run: see 'mkctl why {request.Resource}'");
        }

        var all = new ReloadResponse();
        foreach (var node in copies.Select(onNode => onNode.Key).Order(NameOrder.Instance))
        {
            all.MergeFrom(await forwarder.UnlessOfflineAsync(node, end => OnAsync(node, end), ct));
            if (all.Failure.Length > 0)
            {
                break;
            }
        }

        return all;

        Task<ReloadResponse> OnAsync(string node, CancellationToken end) => forwarder.OnAsync(
            node,
            other => new OperationService.OperationServiceClient(other)
                .ReloadAsync(new(request) { Node = node }, cancellationToken: end),
            () => ReloadHereAsync(copies[node], request.Restart, end));
    }

    private async Task<ReloadResponse> ReloadHereAsync(
        IEnumerable<string> instances, bool restarts, CancellationToken ct)
    {
        const string Reason = "an operator has asked for it";
        foreach (var instance in instances)
        {
            var failure = restarts
                ? await reloader.RestartAsync(instance, Reason)
                : await reloader.ReloadAsync(instance, Reason, file => file.OnChange != OnChange.Restart);
            if (failure is not null)
            {
                return new ReloadResponse { Failure = $"{instance} on {self.Node}: {failure}" };
            }

            var known = (await writer.ReadBarrierAsync(ct)).Renamed.InstanceNameOf(instance);
            await kernel.InvokeAsync(() => local.FlushAsync(known, ct));
        }

        return new ReloadResponse { Nodes = { self.Node }, Revision = (await writer.ReadBarrierAsync(ct)).Revision };
    }
}
