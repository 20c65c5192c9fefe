using System.Net;
using Microkernel.Kernel.Heartbeat;

namespace Simulation.Cluster.Hosts;

/// <summary>The kernels of the hosts, which have the addresses 10.0.0.ID in one subnet.</summary>
internal sealed class SimulatedHostProbe(ClusterWorld world, SimulatedHost self, TimeProvider time) : IHostProbe
{
    public bool CanAskArp(IReadOnlyList<IPAddress> addresses) => addresses.All(IPNetwork.Parse("10.0.0.0/24").Contains);

    public bool HasCarrier(IPAddress own) => !world.Arbiter.WithoutCarrier.Contains(self);

    public Task<bool> AnswersArpAsync(IPAddress address, TimeSpan timeout, CancellationToken ct) => Task.FromResult(
        HostAt(address) is { HasPower: true } host
        && (Reaches(host) || world.Moods.Boards?.GetArpReplies.Contains(self) == true));

    public async Task<bool> IsFrozenAsync(IPEndPoint listener, TimeSpan timeout, CancellationToken ct)
    {
        if (HostAt(listener.Address) is not { Core.Process: { IsPaused: true } core } host || !Reaches(host))
        {
            return false;
        }

        await Task.Delay(timeout, time, ct);
        return core.IsPaused;
    }

    private SimulatedHost? HostAt(IPAddress address) =>
        world.Hosts.FirstOrDefault(host => host.Id == address.GetAddressBytes()[^1]);

    private bool Reaches(SimulatedHost host) =>
        !world.Consensus.Network.IsCut(self.Id, host.Id) && !world.Consensus.Network.IsCut(host.Id, self.Id);
}
