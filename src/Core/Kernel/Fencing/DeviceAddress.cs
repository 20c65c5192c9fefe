using Microkernel.Kernel.State;
using Microkernel.Model;

namespace Microkernel.Kernel.Fencing;

/// <summary>Where a step logs in. One PDU may be declared as several devices, and several BMCs as one.</summary>
/// <param name="Device">The name of the declared device.</param>
/// <param name="Host">Null if it has no address.</param>
/// <param name="Port">Null for the agent's default.</param>
internal sealed record DeviceAddress(string Device, string? Host, string? Port)
{
    public string Endpoint => Host is null ? Device : $"{Host}:{Port}";

    public static DeviceAddress Of(ClusterSnapshot snapshot, string node, V1.FencingStep step)
    {
        var device = snapshot.Find(V1.Object.SpecOneofCase.FenceDevice, step.Device)?.FenceDevice ?? new();
        var values = FenceTarget.Parameters(device, step, node);
        var host = (values.GetValueOrDefault("ip") ?? values.GetValueOrDefault("ipaddr"))?.ToUpperInvariant();
        return new(step.Device, host, values.GetValueOrDefault("ipport"));
    }

    /// <summary>A driver runs one action of a device at a time, and many endpoints allow only one session.</summary>
    public bool CompetesWith(DeviceAddress other) => Device == other.Device || Endpoint == other.Endpoint;
}
