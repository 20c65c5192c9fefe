using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Arbitration;

/// <summary>Decides whether the wait for a node's watchdog can prove anything. Pure.</summary>
internal static class WatchdogTrust
{
    /// <summary>Says that a node has withdrawn its watchdog because it fails; null where it has not.</summary>
    public static string? Failure(ClusterSnapshot snapshot, string node) =>
        snapshot.Reports.GetValueOrDefault(node) is { WatchdogFailure: { Length: > 0 } failure }
            ? $"the watchdog of {node} can no longer be fed: {failure}"
            : null;

    /// <summary>Says why a device cannot rely on a node's armed watchdog; null where it can.</summary>
    public static string? Flaw(ClusterSnapshot snapshot, string device, string node) =>
        snapshot.Reports.GetValueOrDefault(node) is { Watchdog.PausesWithHost: true }
        && snapshot.Find(V1.Object.SpecOneofCase.FenceDevice, device) is not { FenceDevice.TrustAgent: true }
            ? $"{node} is a virtual machine, whose watchdog stops while it is paused. Fence it through its "
                + $"hypervisor, or if it is never paused: mkctl set FenceDevice/{device} trustAgent=true"
            : null;
}
