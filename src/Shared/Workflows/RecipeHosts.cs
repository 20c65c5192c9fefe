using System.Net;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Checks the hosts that a recipe names.</summary>
internal static class RecipeHosts
{
    /// <summary>Returns the nodes that can run resources.</summary>
    public static List<string> Members(IEnumerable<V1.Object> all) =>
        [.. all.Where(o => o.Node is { } node && node.EffectiveRole() != NodeRole.Witness).Select(o => o.Name())];

    /// <summary>Returns each host with its disk and address.</summary>
    public static List<(string Node, string Disk, string Address)> Check(
        IReadOnlyList<RecipeHost> hosts, IReadOnlyList<V1.Object> all, int countMax)
    {
        var members = Members(all);
        var unused = members.ToHashSet();
        foreach (var (index, host) in hosts.Index())
        {
            if (!host.Disk.StartsWith('/'))
            {
                throw Mistakes.Invalid($"hosts[{index}].disk", host.Disk, "the path of a disk, such as /dev/vdb");
            }

            if (!unused.Remove(host.Node))
            {
                throw Mistakes.Invalid(
                    $"hosts[{index}].node", host.Node, $"each node once, out of {string.Join(", ", members)}");
            }
        }

        if (hosts.Count < 2 || hosts.Count > countMax)
        {
            var given = string.Join(' ', hosts.Select(host => $"{host.Node}={host.Disk}"));
            throw Mistakes.Invalid("hosts", given, countMax == 2 ? "2 disks" : $"2 to {countMax} disks");
        }

        return [.. hosts.Select((host, at) => (host.Node, host.Disk, AddressOf(host, $"hosts[{at}].address", all)))];
    }

    public static string AddressOf(RecipeHost host, string field, IEnumerable<V1.Object> all)
    {
        if (host.HasAddress)
        {
            return $"{RecipeAddresses.OfHost(field, host.Address)}";
        }

        var onRings = all.Where(o => o.Ring is not null).OrderBy(o => o.Name(), StringComparer.Ordinal)
            .SelectMany(o => o.Ring.Addresses);
        return onRings.FirstOrDefault(one => one.Node == host.Node && IPAddress.TryParse(one.Address, out _))?.Address
            ?? throw Mistakes.Invalid(field, null, $"an address for {host.Node}, which has none on a ring");
    }
}
