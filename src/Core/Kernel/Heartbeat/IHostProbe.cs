using System.Net;

namespace Microkernel.Kernel.Heartbeat;

/// <summary>Asks another host's Linux kernel, on a subnet that this host shares with it.</summary>
internal interface IHostProbe
{
    /// <summary>Whether all addresses are in one subnet of this host, on which it can send ARP requests.</summary>
    bool CanAskArp(IReadOnlyList<IPAddress> addresses);

    /// <summary>Whether this host has one of its addresses on a link that has a carrier.</summary>
    bool HasCarrier(IPAddress own);

    Task<bool> AnswersArpAsync(IPAddress address, TimeSpan timeout, CancellationToken ct);

    /// <summary>Whether the kernel takes a connection and its end, while the listening process does nothing.</summary>
    Task<bool> IsFrozenAsync(IPEndPoint listener, TimeSpan timeout, CancellationToken ct);
}
