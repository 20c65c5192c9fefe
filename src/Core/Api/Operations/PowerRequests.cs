using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;

namespace Microkernel.Api.Operations;

/// <summary>
/// Powers a host on through this node's fencing driver. It needs no quorum, which may be lacking because
/// that host is off.
/// </summary>
internal sealed class PowerRequests(
    ClusterTracker tracker, FenceDeviceClient devices, FencingCoordinator fencing, NodeIdentity self,
    EventRecorder events, KernelContext kernel)
{
    /// <summary>Returns the devices that were switched; none if the host was on.</summary>
    public Task<List<string>> PowerOnAsync(string node, CancellationToken ct) =>
        kernel.InvokeAsync(() => SwitchAsync(node, ct));

    private async Task<List<string>> SwitchAsync(string node, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var switched = new List<string>();
        var failures = new List<string>();
        var isOn = node == self.Node;
        // An outlet usually has a later level than the BMC that it feeds.
        foreach (var step in FencingLevels.StepsOf(snapshot, node).Reverse()
            .Where(one => node != self.Node && FencingLevels.SwitchesPower(snapshot, node, one)))
        {
            RequireNoFencing(node);
            var (power, reason) = await devices.AskAsync(snapshot, node, step, ct);
            var isTrusted = snapshot.Find(V1.Object.SpecOneofCase.FenceDevice, step.Device)!.FenceDevice.TrustAgent;
            isOn |= power == Power.On;
            if (power == Power.Off || (power == Power.HasNoStatus && isTrusted))
            {
                RequireNoFencing(node);
                var id = Guid.NewGuid().ToString("N");
                var answer = await devices.UseAsync(snapshot, node, step, FenceAction.On, id, token: null, ct);
                switched.Add(answer.Succeeded ? step.Device : throw NotOn(node, [$"{step.Device}: {answer.Reason}"]));
                events.Record(MembershipEvents.PoweredOn(node, step.Device));
            }
            else if (power == Power.Unknown)
            {
                failures.Add($"{step.Device}: {reason}");
            }
        }

        if (switched.Count == 0 && failures.Count > 0)
        {
            throw NotOn(node, failures);
        }

        return switched.Count > 0 || isOn
            ? switched
            : throw CallErrors.Precondition($"{node} has no usable device that switches power: switch it on by hand");
    }

    private static Grpc.Core.RpcException NotOn(string node, List<string> failures) =>
        CallErrors.Aborted($"{node} could not be powered on: {string.Join("; ", failures)}")
            .WithCode(V1.CallFailureCode.PowerOnFailed);

    /// <summary>An outlet that returns before the second one is off would make a false proof.</summary>
    private void RequireNoFencing(string node)
    {
        if (fencing.IsBeingFenced(node) || (tracker.Current.InFlightFencings.ContainsKey(node)
            && tracker.Current.Members.GetValueOrDefault(node)?.Proof is null))
        {
            throw CallErrors.Precondition($"{node} is being fenced: repeat this when it is offline");
        }
    }
}
