using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using FencingStep = Microkernel.V1.FencingStep;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Decides whether a device's "off" counts. The outlet of a spare machine says "off" too, so a device that can be asked
/// for the power must have said "on" while its node was running.
/// </summary>
internal sealed class DeviceCredibility(FenceDeviceClient devices, FenceAgentMetadataStore agents, PeerTable peers)
{
    /// <summary>The targets that said "on" only when a fencing began, each with the core that was heard then.</summary>
    private readonly Dictionary<string, string?> _saidOnAtFencing = [];

    public static string Reason(string node) => $"it has never reported \"on\" while {node} was running";

    public async Task<bool> IsCredibleAsync(
        ClusterSnapshot snapshot, string node, FencingStep step, CancellationToken ct) =>
        FenceTrust.IsEarned(snapshot, node, step) || !FenceTrust.RestsOnPower(snapshot, step)
        || (_saidOnAtFencing.TryGetValue(FenceTrust.KeyOf(snapshot, node, step), out var core)
            && core == CoreOf(snapshot, node))
        || !await agents.HasStatusAsync(FenceTrust.SpecOf(snapshot, step).Agent, ct);

    /// <summary>Says why a device must not be used to fence a node; null if it may.</summary>
    public async Task<string?> FindObjectionAsync(
        ClusterSnapshot snapshot, string node, FencingStep step, CancellationToken ct)
    {
        if (await IsCredibleAsync(snapshot, node, step, ct))
        {
            return null;
        }

        // A device can be tested before its first check.
        var (power, failure) = await devices.AskAsync(snapshot, node, step, ct);
        if (power == Power.On && peers.Find(node)?.Change.State == PeerState.Heard)
        {
            _saidOnAtFencing[FenceTrust.KeyOf(snapshot, node, step)] = CoreOf(snapshot, node);
            return null;
        }

        return power switch
        {
            Power.HasNoStatus => null,
            Power.Unknown => $"{Reason(node)}, and fails now: {failure}",
            _ => Reason(node),
        };
    }

    private static string? CoreOf(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node)?.Incarnation;
}
