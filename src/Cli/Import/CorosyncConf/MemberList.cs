using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Microkernel.Import.Sources;
using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.CorosyncConf;

/// <summary>
/// <c>member { memberaddr }</c> in the interfaces of corosync 1 with udpu: addresses, without the names of their nodes.
/// </summary>
internal static class MemberList
{
    public static List<RingPlace> Import(IEnumerable<SourceElement> interfaces, ImportContext context)
    {
        var places = new List<RingPlace>();
        var areNamed = context.Nodes.AreNamed;
        foreach (var element in interfaces)
        {
            var ring = int.TryParse(element.Find("ringnumber")?.Value, NumberStyles.None, CultureInfo.InvariantCulture,
                out var number) && number < 8 ? number : 0;
            var addresses = element.TakeChildren("member").SelectMany(m => m.Attributes)
                .Where(a => a.Name == "memberaddr")
                .ToList();
            var first = places.FindAll(place => place.Ring == places[0].Ring);
            foreach (var (index, address) in addresses.Index())
            {
                var known = first.Count > 0 ? context.Nodes.KnownAs(context.Hosts.NamesOf(address.Value))
                    : NodeAt(address.Value, context);
                if (known is null && first.Count == addresses.Count && first[index].Node is { } listed)
                {
                    context.Say(ChangedMeaning, address,
                        $"it is assumed to belong to {listed} because of its position in the list; check that");
                    known = listed;
                }
                else if (known is null && first.Count == 0 && !areNamed)
                {
                    known = context.Hosts.NamesOf(address.Value).FirstOrDefault() ?? Unnamed(address, context);
                }

                places.Add(new RingPlace(ring, known is null ? null
                    : context.Nodes.Declare(known, address.Owner).Object.Name(), address));
            }
        }

        return places;
    }

    /// <summary>
    /// Returns the name that other files have for the node with an address; null when they have none.
    /// </summary>
    public static string? NodeAt(string text, ImportContext context)
    {
        if (context.Nodes.KnownAs(context.Hosts.NamesOf(text)) is { } named)
        {
            return named;
        }

        if (!IPAddress.TryParse(text, out var address) || address.AddressFamily != AddressFamily.InterNetwork)
        {
            return null;
        }

        // Without a nodeid the address is the number: in either order of bytes, and without its highest bit with
        // clear_node_high_bit.
        var number = BinaryPrimitives.ReadInt32BigEndian(address.GetAddressBytes());
        int[] numbers = [number, BinaryPrimitives.ReverseEndianness(number)];
        return numbers.Concat(numbers.Select(n => n & int.MaxValue)).Select(context.Nodes.KnownAs)
            .FirstOrDefault(name => name is not null);
    }

    private static string Unnamed(SourceAttribute address, ImportContext context)
    {
        var name = $"node-{address.Value.Replace('.', '-').Replace(':', '-')}";
        context.Say(ChangedMeaning, address,
            $"no file has the name of this node, so it is {name}: import /etc/hosts too, or rename it");
        return name;
    }
}
