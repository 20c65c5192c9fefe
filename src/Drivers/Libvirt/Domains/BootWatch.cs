using System.Collections.Concurrent;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>
/// Looks for signs that a trial's system has booted. The attribute "booted:GUEST" has its instance's id, and "agent"
/// or "writes".
/// </summary>
internal sealed class BootWatch(Hypervisor hypervisor, TimeProvider time)
{
    /// <summary>A boot loader writes once or twice, and a system that has mounted its disk far more often.</summary>
    private const int WritesMin = 8;

    /// <summary>A system that crashes soon after that has not booted.</summary>
    private static readonly TimeSpan Steady = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, long> _writesBefore = [], _writingSince = [];

    public static AttributeChange Attribute(string guest, string value = "") =>
        new() { Name = $"booted:{guest}", Value = value };

    /// <summary>The first look follows its start at once.</summary>
    public async Task<AttributeChange> LookAsync(GuestSpec guest, bool asksAgent, TimeSpan patience)
    {
        var writes = guest.Disks.Sum(VolumeHooks.WritesTo);
        var isWriting = writes - _writesBefore.GetOrAdd(guest.Name, writes) >= WritesMin
            && time.GetElapsedTime(_writingSince.GetOrAdd(guest.Name, time.GetTimestamp())) >= Steady;
        var answers = asksAgent && await hypervisor.TryVirshAsync(patience, AgentWatch.PingOf(guest.Name)) is not null;
        var sign = answers ? "agent" : isWriting ? "writes" : null;
        return Attribute(guest.Name, sign is null ? "" : $"{guest.InstanceId} {sign}");
    }

    public void Forget(string guest)
    {
        _writesBefore.TryRemove(guest, out _);
        _writingSince.TryRemove(guest, out _);
    }
}
