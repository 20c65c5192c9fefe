using System.Net;
using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.HeartbeatConf;

/// <summary>ucast, bcast and mcast of ha.cf: a Ring for each interface, as far as the files have addresses.</summary>
internal static class HeartbeatNetworks
{
    public static void Import(IReadOnlyList<SourceElement> roots, ImportContext context)
    {
        var lines = roots.SelectMany(r => r.Attributes).ToList();
        foreach (var attribute in lines.Where(a => a.Name == "udpport"))
        {
            context.Say(Mapped, attribute, "Rings have a port of their own");
        }

        foreach (var attribute in lines.Where(a => a.Name is "bcast" or "mcast"))
        {
            context.Say(
                NoCounterpart, attribute,
                $"the nodes' addresses are not in the file: declare a Ring with those on {attribute.Value.Split(' ')[0]}");
        }

        var peers = lines.Where(a => a.Name == "ucast")
            .Select(a => (Attribute: a, Words: a.Value.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries)))
            .Where(p => p.Words.Length == 2 && IPAddress.TryParse(p.Words[1], out _)).ToList();
        foreach (var network in peers.GroupBy(p => p.Words[0], p => (p.Attribute, Address: p.Words[1])))
        {
            ImportRing(network.Key, [.. network], context);
        }
    }

    private static void ImportRing(
        string device, List<(SourceAttribute Attribute, string Address)> peers, ImportContext context)
    {
        Kinds.TryGet("Ring", out var kind);
        var ring = context.Add(
            new V1.Object { Ring = new RingSpec() }, context.Names.Claim(kind!, device), peers[0].Attribute.Owner);
        var nodes = context.Nodes.Names;
        var addresses = peers.Select(p => p.Address).Distinct().ToList();
        foreach (var (attribute, address) in peers)
        {
            if (ring.Object.Ring.Addresses.Any(a => a.Address == address))
            {
                context.Say(Mapped, attribute, $"{ring.Object.Title()}: {address}");
                continue;
            }

            if (NodeOf(attribute, address, addresses, nodes, ring.Object.Ring, context) is { } node)
            {
                ring.Object.Ring.Addresses.Add(new RingAddress { Node = node, Address = address });
                context.Say(ChangedMeaning, attribute,
                    $"{ring.Object.Title()}: {address} is assumed to belong to {node}; check that", ring);
            }
            else
            {
                context.Say(NoCounterpart, attribute,
                    $"the file does not say whose address it is: add it to {ring.Object.Title()}", ring);
            }
        }

        if (ring.Object.Ring.Addresses.Count == 0)
        {
            context.Remove(ring);
        }
    }

    // A host's file names its peers. Where all have the same file it names everybody, in the order of the nodes.
    private static string? NodeOf(
        SourceAttribute attribute, string address, List<string> addresses, IReadOnlyList<string> nodes, RingSpec ring,
        ImportContext context)
    {
        if (addresses.Count == nodes.Count && attribute.Owner.File.Host is null)
        {
            return nodes[addresses.IndexOf(address)];
        }

        var own = attribute.Owner.File.Host is { } host && context.Nodes.TryGet(host, out var known)
            ? known.Object.Name() : null;
        var others = nodes.Where(n => n != own && ring.Addresses.All(a => a.Node != n)).ToList();
        return own is not null && others.Count == 1 ? others[0] : null;
    }
}
