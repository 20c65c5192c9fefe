using System.Globalization;
using System.Net;
using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.CorosyncConf;

/// <summary>nodelist and totem.interface: nodes, and a Ring for each ring or link.</summary>
internal static class RingSection
{
    private const string RingPrefix = "ring";
    private const string AddressSuffix = "_addr";

    public static void Import(SourceElement root, ImportContext context)
    {
        var totem = root.Children.Where(c => c.Name == "totem").ToList();
        var interfaces = totem.SelectMany(t => t.TakeChildren("interface")).ToList();
        var prefersIPv6 = totem.Exists(
            t => t.Find("ip_version")?.Value.StartsWith("ipv6", StringComparison.Ordinal) == true);
        var places = root.TakeChildren("nodelist").SelectMany(n => n.TakeChildren("node")).ToList()
            .SelectMany(n => ImportNode(n, context)).ToList();
        places = places.Count > 0 ? places : MemberList.Import(interfaces, context);
        var rings = new Dictionary<int, ObjectDraft?>();
        foreach (var ring in places.GroupBy(place => place.Ring))
        {
            rings[ring.Key] = ImportRing([.. ring], prefersIPv6, context);
        }

        interfaces.ForEach(element => ImportInterface(root, element, rings, context));
        foreach (var member in interfaces.SelectMany(i => i.Children)
            .Where(c => c is { Name: "member", IsHandled: false }))
        {
            member.TakeWhole();
            context.Say(NoCounterpart, member, "the nodelist has the members");
        }
    }

    private static List<RingPlace> ImportNode(SourceElement element, ImportContext context)
    {
        var first = element.Find("ring0_addr")?.Value;
        var nodeId = element.Find("nodeid");
        var id = nodeId is null ? null : context.Number(nodeId, 1, int.MaxValue);
        var said = element.Take("name") ?? (first is not null && !IPAddress.TryParse(first, out _) ? first : null);
        said ??= id is { } old ? context.Nodes.WithId(old) ?? context.Nodes.KnownAs(old) : null;
        said ??= first is null ? null : MemberList.NodeAt(first, context);
        var draft = context.Nodes.Declare(said ?? $"node-{id ?? element.Line}", element);
        var name = draft.Object.Name();
        if (nodeId is not null && id is { } number)
        {
            context.Nodes.Number(draft, number, nodeId);
        }

        context.Say(Mapped, element, $"Node/{name}");
        if (element.Find("name") is { } nodeName)
        {
            context.Say(Mapped, nodeName, $"Node/{name}");
        }

        if (said != name)
        {
            context.Say(
                ChangedMeaning,
                element,
                $"it has no valid name; its core must use the name {name}",
                draft);
        }

        return [.. element.Attributes.Where(a => RingOf(a.Name) is not null)
            .Select(a => new RingPlace(RingOf(a.Name)!.Value, name, a))];
    }

    // Null where an address or a node is not known: a Ring without one of its nodes would cut that one off.
    private static ObjectDraft? ImportRing(List<RingPlace> places, bool prefersIPv6, ImportContext context)
    {
        var name = $"{RingPrefix}{places[0].Ring}";
        var addresses = places.ConvertAll(place => context.Hosts.AddressOf(place.Address.Value, prefersIPv6));
        var unknown = places.Where((_, index) => addresses[index] is null)
            .Select(place => place.Address.Value).ToList();
        if (unknown.Count > 0 || places.Exists(place => place.Node is null))
        {
            var lookUp =
                $"getent hosts {string.Join(' ', unknown.Count > 0 ? unknown : places.Select(place => place.Address.Value))}";
            places.ForEach(place => context.Say(
                NoCounterpart, place.Address,
                $"no Ring {name}, as the files do not say {(unknown.Count > 0 ? "one address for each name" : "which node has each address")}:"
                    + $" run `{lookUp} > hosts` on a node, and import that file too"));
            return null;
        }

        Kinds.TryGet("Ring", out var kind);
        var ring = context.Add(new V1.Object { Ring = new RingSpec() }, context.Names.Claim(kind!, name),
            places[0].Address.Owner);
        foreach (var (place, address) in places.Zip(addresses))
        {
            ring.Object.Ring.Addresses.Add(new RingAddress { Node = place.Node, Address = address!.ToString() });
            context.Say(Mapped, place.Address, $"{ring.Object.Title()}: {address} is {place.Node}");
        }

        return ring;
    }

    private static void ImportInterface(
        SourceElement root, SourceElement element, Dictionary<int, ObjectDraft?> rings, ImportContext context)
    {
        var numbered = element.Find("ringnumber") ?? element.Find("linknumber");
        var number = numbered is null ? 0 : context.Number(numbered, 0, 7) ?? 0;
        if (numbered is { IsHandled: false })
        {
            context.Say(Mapped, numbered, $"Ring {RingPrefix}{number}");
        }

        if (rings.GetValueOrDefault(number) is not { } ring)
        {
            ReportMissing(element, number, rings.ContainsKey(number), context);
            return;
        }

        context.Say(Mapped, element, ring.Object.Title());
        if (element.Find("mcastport") is { } mcastPort && context.Number(mcastPort, 1, 65_535) is { } given)
        {
            ring.Object.Ring.Port = given == Defaults.RingPort ? 0 : (uint)given;
            context.Say(Mapped, mcastPort, $"{ring.Object.Title()} port {given}");
        }

        RedundancySection.ImportPackets(root, element, ring, context);
        if (element.Find("bindnetaddr") is { } bind)
        {
            context.Say(Mapped, bind, "the addresses of the Ring say it");
        }
    }

    private static void ReportMissing(SourceElement element, int number, bool isListed, ImportContext context)
    {
        var advice =
            $"{(isListed ? "the nodes' addresses are not all known" : "the nodes' own addresses are not in the file")}:"
                + $" declare a Ring {RingPrefix}{number} with them";
        context.Say(NoCounterpart, element, advice);
        if (element.Find("bindnetaddr") is { } network)
        {
            context.Say(NoCounterpart, network, "the network that the nodes' addresses of the Ring are in");
        }

        if (element.Find("mcastaddr") is { } group)
        {
            context.Say(NoCounterpart, group, $"the group of that Ring: multicast: {{ address: {group.Value} }}");
        }

        if (element.Find("mcastport") is { } port)
        {
            context.Say(NoCounterpart, port, $"the Ring's port, where it is not {Defaults.RingPort}");
        }
    }

    private static int? RingOf(string key) =>
        key.StartsWith(RingPrefix, StringComparison.Ordinal) && key.EndsWith(AddressSuffix, StringComparison.Ordinal)
        && int.TryParse(
            key.AsSpan(RingPrefix.Length, key.Length - RingPrefix.Length - AddressSuffix.Length),
            NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number < 8
            ? number : null;
}

/// <summary>Where a node is on a ring.</summary>
/// <param name="Ring">The ring's number.</param>
/// <param name="Node">The node; null where no file says whose address it is.</param>
/// <param name="Address">An address, or the name of a host.</param>
internal sealed record RingPlace(int Ring, string? Node, SourceAttribute Address);
