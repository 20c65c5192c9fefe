using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Network;

/// <summary>The network of this host, read once for a batch of questions. It sends no packet.</summary>
internal sealed class NetworkFacts
{
    /// <summary>IFF_NOARP of netdevice(7), and the least MTU that all protocols work with.</summary>
    private const int NoArp = 0x80, MtuMin = 1280;

    public List<OpenSocket> Sockets => field ??= SocketTable.Read();

    public IReadOnlySet<string> OwnAddresses => field ??= Addresses.Select(one => $"{one.Own.Address}").ToHashSet();

    /// <summary>The name of this host, and the first address of each interface; later ones may move.</summary>
    public IReadOnlySet<string> Identity => field ??= Addresses
        .DistinctBy(one => (one.Card, one.Own.Address.AddressFamily)).Select(one => one.Own.Address)
        .Where(address => !IPAddress.IsLoopback(address)).Select(address => address.ToString())
        .Append(Environment.MachineName).ToHashSet();

    private NetworkInterface[] Interfaces => field ??= NetworkInterface.GetAllNetworkInterfaces();

    private IEnumerable<(NetworkInterface Card, UnicastIPAddressInformation Own)> Addresses =>
        from card in Interfaces from own in card.GetIPProperties().UnicastAddresses select (card, own);

    private Firewall Firewall => field ??= Firewall.Read();

    public HostFact LookAtInterface(string name) => Of(Array.Find(Interfaces, one => one.Name == name));

    public HostFact LookAtAddress(string text) =>
        Of(IPAddress.TryParse(text, out var address) ? SubnetOf(address).Card : null);

    public HostFact LookAtPort(SocketName port, HostQuestion question)
    {
        var fact = new HostFact { Type = "port" };
        fact.Traits[Traits.Holder] = ListenerAt(port)?.Holder() ?? "";
        if (port.IsUnix)
        {
            return fact;
        }

        fact.Traits[Traits.OwnAddresses] = OwnAddresses.Contains($"{port.Address}") ? $"{port.Address}" : "";
        var moving = question.Arguments.Where(text => IPAddress.IsValid(text)).Select(IPAddress.Parse).ToList();
        if (!moving.Contains(port.Address) && !Works(port.Address, one => one.Bind(new IPEndPoint(port.Address, 0))))
        {
            fact.AddFlaw(
                Traits.NoAddress, "cannot be bound, as the host lacks that address and ip_nonlocal_bind is off",
                Effect.Unspecified);
        }

        if (question.User.Length > 0 && int.TryParse(Setting("ipv4/ip_unprivileged_port_start"), out var first)
            && port.Port < first)
        {
            fact.AddFlaw(
                "privileged", $"is reserved for root (net.ipv4.ip_unprivileged_port_start is {first})",
                Effect.Unspecified);
        }

        var reached = moving.Count > 0 ? moving : Addresses.Select(one => one.Own.Address)
            .Where(own => !IPAddress.IsLoopback(own) && !own.IsIPv6LinkLocal);
        foreach (var address in port.IsWildcard ? reached.Where(port.Covers) : [port.Address])
        {
            var card = (SubnetOf(address).Card ?? Addresses.FirstOrDefault(one => one.Own.Address.Equals(address)).Card)
                ?.Name;
            // Without an address that moves, only the interfaces that both hosts have can be compared.
            var way = moving.Count > 0 || !port.IsWildcard ? $"{address}" : $"{card} {address.AddressFamily}";
            foreach (var client in (IPAddress?[])[null, address])
            {
                var code = $"{Traits.Firewall} {way} {client is null}";
                fact.Traits[code] = "checked";
                if (Firewall.BlocksClient(port with { Address = address }, client, card) is { } rule)
                {
                    var whom = client is null ? "" : " for clients in its subnet";
                    var effect = moving.Count > 0 ? Effect.FailsClients : Effect.Unspecified;
                    fact.AddFlaw(code, $"is blocked by the firewall{whom} ({rule})", effect);
                }
            }
        }

        fact.NotChecked.Add(Firewall.NotChecked);
        return fact;
    }

    public HostFact LookAtPeer(SocketName peer)
    {
        var fact = new HostFact { Type = "peer" };
        if (!peer.IsLocal && OwnAddresses.Contains($"{peer.Address}"))
        {
            // This says nothing about the way there from another host.
            return fact;
        }

        if (peer.IsLocal && ListenerAt(peer) is null)
        {
            fact.AddFlaw(Traits.NoListener, "has no listener", Effect.Unspecified);
        }

        if (!peer.IsUnix && !Works(peer.Address, socket => socket.Connect(peer.Address, peer.Port)))
        {
            fact.AddFlaw("route", "has no route", Effect.Unspecified);
        }

        if (!peer.IsUnix && Firewall.BlocksCall(peer, SubnetOf(peer.Address).Card?.Name) is { } rule)
        {
            fact.AddFlaw("blocked", $"is blocked by the firewall ({rule})", Effect.Unspecified);
        }

        return fact;
    }

    public HostFact LookAtRoutes(string text)
    {
        var fact = new HostFact { Type = "routes" };
        if (!IPAddress.TryParse(text, out var address) || SubnetOf(address) is not ({ } card, { } own))
        {
            return fact;
        }

        if (int.TryParse(Files.OfKernel($"/sys/class/net/{card.Name}/mtu"), out var mtu) && mtu < MtuMin)
        {
            fact.AddFlaw("mtu", $"would be on {card.Name}, whose MTU is only {mtu}", Effect.Unspecified);
        }

        if (address.AddressFamily != AddressFamily.InterNetwork)
        {
            return fact;
        }

        if ((ArpRefusal(card.Name) ?? Firewall.BlocksArp(address, card.Name)) is { } refusal)
        {
            fact.AddFlaw("arp", $"would not answer ARP requests ({refusal})", Effect.FailsClients);
        }

        var routes = SocketTable.Rows("route").Select(row =>
            (Card: row[0], To: SocketTable.AddressOf(row[1]), Bits: int.PopCount(Convert.ToInt32(row[7], 16))))
            .ToList();
        foreach (var (via, to, bits) in routes.Where(route => route.Card != card.Name
            && route.Bits > own.PrefixLength && Packet.IsWithin(route.To, address, own.PrefixLength)))
        {
            fact.AddFlaw(
                $"route {to}", $"would not answer {to}/{bits}, whose route leads {(via == "*" ? "nowhere" : $"to {via}")}",
                Effect.Unspecified);
        }

        if (!routes.Exists(route => route.Bits == 0 && route.Card != "*"))
        {
            fact.AddFlaw("gateway", "would have no default route", Effect.Unspecified);
        }

        // The neighbours of the active host include its clients and its routers.
        foreach (var row in SocketTable.Rows("arp").Where(row => row[^1] == card.Name && row[2] != "0x0").Take(20))
        {
            fact.AddNeed(Evidence.Named, Kind.Peer, $"tcp {row[0]}:0");
        }

        return fact;
    }

    private static string? ArpRefusal(string card) =>
        Setting($"ipv4/conf/{card}/arp_ignore") == "8" || Setting("ipv4/conf/all/arp_ignore") == "8" ? "arp_ignore is 8"
        : Files.OfKernel($"/sys/class/net/{card}/flags") is { Length: > 0 } flags
            && (Convert.ToInt32(flags, 16) & NoArp) != 0 ? $"ARP is off on {card}"
        : null;

    private static string Setting(string name) => Files.OfKernel($"/proc/sys/net/{name}");

    /// <summary>Binding or connecting a datagram socket asks only the kernel.</summary>
    private static bool Works(IPAddress address, Action<Socket> attempt)
    {
        try
        {
            using var socket = new Socket(address.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            attempt(socket);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private OpenSocket? ListenerAt(SocketName name)
    {
        var real = name.IsUnix ? SocketName.Unix(Files.Resolve(name.Path)) : name;
        return Sockets.Find(socket => socket.Remote is null && socket.Local.Overlaps(real));
    }

    /// <summary>The longest prefix wins. The address itself, where it is set, does not count.</summary>
    private (NetworkInterface? Card, UnicastIPAddressInformation? Own) SubnetOf(IPAddress address) => Addresses
        .Where(one => !one.Own.Address.Equals(address)
            && Packet.IsWithin(address, one.Own.Address, one.Own.PrefixLength))
        .OrderByDescending(one => one.Own.PrefixLength).FirstOrDefault();

    private static HostFact Of(NetworkInterface? found) => found is null ? new HostFact() : new HostFact
    {
        Type = "interface",
        Interface = found.Name,
        Defect = found.OperationalStatus is OperationalStatus.Up or OperationalStatus.Unknown ? "" : "has no link",
    };
}
