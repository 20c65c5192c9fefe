using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>The fence devices that have unfenced this node since its core started, and with which parameters.</summary>
internal sealed class UnfencedDevices : IReportSource
{
    private readonly SortedDictionary<string, string> _devices = new(StringComparer.Ordinal);

    /// <summary>A device has unfenced this node.</summary>
    public event Action? Changed;

    /// <summary>Records that a device has unfenced this node.</summary>
    /// <param name="device">The device.</param>
    /// <param name="with">See <see cref="UnfencingPolicy.Fingerprint"/>.</param>
    public void Add(string device, string with)
    {
        _devices[device] = with;
        Changed?.Invoke();
    }

    public void AddTo(NodeReport report)
    {
        report.UnfencedBy.Add(_devices.Keys);
        report.UnfencedAs.Add(_devices);
    }
}
