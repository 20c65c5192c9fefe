using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Keeps the questions about a lost node from locking the account of a device whose password is wrong. Agents do not
/// say why they fail, so it counts only prompt failures of a device whose check had failed before. One that is merely
/// out of reach must be asked often, so that both of two nodes notice its return together.
/// </summary>
internal sealed class RefusedLogins(TimeProvider time)
{
    private static readonly TimeSpan Prompt = TimeSpan.FromSeconds(2.5);

    private readonly List<(DeviceAddress Address, long Revision, TimeSpan At, string Reason)> _failures = [];

    /// <summary>The last failure, if another one now would be too many.</summary>
    public string? Against(ClusterSnapshot snapshot, DeviceAddress address)
    {
        _failures.RemoveAll(one =>
            one.Revision < snapshot.ObjectsRevision || time.Uptime() - one.At > DeviceCheckSchedule.LoginWindow);
        var own = _failures.FindAll(one => one.Address == address);
        return own.Count >= DeviceCheckSchedule.FailedLoginsMax ? own[^1].Reason : null;
    }

    public void Add(ClusterSnapshot snapshot, DeviceAddress address, TimeSpan took, string reason)
    {
        if (took < Prompt && snapshot.DeviceChecks.GetValueOrDefault(address.Device) is { Reason.Length: > 0 })
        {
            _failures.Add((address, snapshot.ObjectsRevision, time.Uptime(), reason));
        }
    }

    public void Clear() => _failures.Clear();
}
