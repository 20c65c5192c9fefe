using Grpc.Core;
using Microkernel.Kernel;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.V1;

namespace Microkernel.Api.Applications;

/// <summary>Reloads an instance on this node or restarts it alone, for a person, a File or a check.</summary>
internal sealed class Reloader(
    ResourceWorkers workers, ClusterTracker tracker, IQuorum quorum, NodeIdentity self, KernelContext kernel)
{
    /// <summary>Returns why its agent has failed; null if it has not.</summary>
    /// <param name="instance">The instance.</param>
    /// <param name="reason">For the events.</param>
    /// <param name="reads">Whether a File counts as read afterwards.</param>
    /// <exception cref="RpcException">It is refused, or no driver answers.</exception>
    public Task<string?> ReloadAsync(string instance, string reason, Func<FileSpec, bool> reads) =>
        kernel.InvokeAsync(() => workers.Of(instance).ReloadAsync(OrderFor(instance, reason, restarts: false), reads));

    /// <summary>Returns why its agent has failed; null if it has not.</summary>
    /// <exception cref="RpcException">It is refused, or no driver answers.</exception>
    public Task<string?> RestartAsync(string instance, string reason, bool isOfCheck = false) =>
        kernel.InvokeAsync(() => workers.Of(instance).RestartAloneAsync(
            OrderFor(instance, reason, restarts: true) with { IsOfCheck = isOfCheck }));

    private ReloadOrder OrderFor(string instance, string reason, bool restarts) => new(
        reason, quorum.Term,
        Admit: record =>
        {
            var obstacle = !quorum.HasQuorum
                ? $"{self.Node} has no quorum"
                : ReloadPolicy.Against(tracker.Current, new(self.Node, instance), record, restarts);
            if (obstacle is not null)
            {
                throw CallErrors.Precondition(
                    $"{instance} cannot be {(restarts ? "restarted alone" : "reloaded")}: {obstacle}");
            }
        },
        MayStart: () => quorum.HasQuorum && tracker.Current.DeclarationOf(instance) is { } declared
            && !tracker.Current.IsDisabled(declared));
}
