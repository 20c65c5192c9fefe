using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Kernel.Fencing;

/// <summary>Tells the fence devices that end a host's boot from those that only cut it off. Pure.</summary>
internal static class PowerDevices
{
    public static bool AreAllOf(ClusterSnapshot snapshot, V1.FencingLevelSpec level) =>
        level.Devices.All(step => SwitchesPower(snapshot, step.Device));

    /// <summary>The host names or IP addresses of the devices that fence a node.</summary>
    public static IEnumerable<string> AddressesOf(ClusterSnapshot snapshot, string node) =>
        from step in FencingLevels.StepsOf(snapshot, node)
        let host = DeviceAddress.Of(snapshot, node, step).Host
        where host is not null
        select host;

    private static bool SwitchesPower(ClusterSnapshot snapshot, string device) =>
        snapshot.Find(Kind.FenceDevice, device)?.FenceDevice.Agent is { } agent
        && !BuiltInDevices.Has(agent)
        && !snapshot.Agents.Has(AgentTraitsTable.FencePrefix + agent.Split(':')[^1], traits => traits.OnlyIsolates)
        && !snapshot.Agents.OfFenceAgent(agent).ProvesNothing && !UnfencingPolicy.IsNeeded(snapshot, device);
}
