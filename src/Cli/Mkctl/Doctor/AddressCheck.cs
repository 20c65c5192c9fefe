using System.Net;
using Microkernel.V1;

namespace Microkernel.Cli.Doctor;

/// <summary>Whether a host is cut off from its cluster because its addresses have changed.</summary>
internal static class AddressCheck
{
    /// <summary>Compares the addresses, unless a quorum shows that the other nodes have found this one.</summary>
    /// <param name="first">The addresses with which the node joined, <c>host:port</c>.</param>
    /// <param name="present">The addresses that the host has now.</param>
    /// <param name="status">The cluster's answer; null where none came.</param>
    public static IEnumerable<Finding> Look(
        IReadOnlyList<string> first, IReadOnlyList<IPAddress> present, GetStatusResponse? status)
    {
        if (status is not { Quorate: true } && first.Count > 0
            && first.All(address => IPEndPoint.TryParse(address, out var at) && !present.Contains(at.Address)))
        {
            yield return Finding.Warning(
                "addresses",
                $"This host no longer has the addresses with which it joined: {string.Join(", ", first)}.",
                "If the Rings still name them, add the old addresses to the hosts with 'ip address add' until the "
                + "cluster has a quorum. Then put the new addresses into the Rings, one Ring at a time.");
        }
    }
}
