using Microkernel.Kernel.Claiming;

namespace Simulation.Cluster.Hosts;

/// <summary>It survives a reboot, as a runtime directory on a disk does.</summary>
internal sealed class SimulatedClaimFolder : IClaimFolder
{
    private readonly Dictionary<string, byte[]?> _files = [];

    public Dictionary<string, byte[]> ReadAll() =>
        _files.Where(file => file.Value is not null).ToDictionary(file => file.Key, file => file.Value!);

    public void Write(string instance, byte[]? content) => _files[instance] = content;
}
