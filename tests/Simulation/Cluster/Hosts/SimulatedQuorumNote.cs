using Microkernel.Kernel.Membership;

namespace Simulation.Cluster.Hosts;

internal sealed class SimulatedQuorumNote : IQuorumNote
{
    private TimeSpan? _uptime;

    public TimeSpan? Read() => _uptime;

    public void Write(TimeSpan uptime) => _uptime = uptime;
}
