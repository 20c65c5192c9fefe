using System.Collections.Immutable;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>The fence devices that have unfenced this node since its core started, and with which parameters.</summary>
internal sealed class UnfencedDevices : IReportSource
{
    private ImmutableSortedDictionary<string, string> _devices =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>A device has let this node in.</summary>
    public event Action? Changed;

    /// <summary>Takes in that a device has let this node in.</summary>
    /// <param name="device">The device.</param>
    /// <param name="with">See <see cref="UnfencingPolicy.Fingerprint"/>.</param>
    public void Add(string device, string with)
    {
        ImmutableInterlocked.Update(ref _devices, devices => devices.SetItem(device, with));
        Changed?.Invoke();
    }

    public void AddTo(NodeReport report)
    {
        var devices = _devices;
        report.UnfencedBy.Add(devices.Keys);
        report.UnfencedAs.Add(devices.ToDictionary());
    }
}
