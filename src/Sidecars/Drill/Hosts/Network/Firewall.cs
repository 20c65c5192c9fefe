using System.Net;
using Microkernel.Driver;

namespace Microkernel.Drill.Hosts.Network;

/// <summary>That a field of a packet has one of some values, prefixes ("10.0.0.0/8") or ranges ("80..90").</summary>
internal sealed record FirewallCondition(string Header, string Field, IReadOnlyList<string> Values, bool IsNegated)
{
    public static readonly FirewallCondition Unknown = new("", "", [], false);
}

/// <summary>A rule, whose verdict is "accept", "drop", "return", or "jump" or "goto" with a chain.</summary>
internal sealed record FirewallRule(IReadOnlyList<FirewallCondition> Conditions, string Verdict, string Chain = "");

/// <summary>A chain; only one with a hook gets packets from the kernel.</summary>
internal sealed record FirewallChain(string Family, string Table, string Name, string Hook, bool Drops)
{
    public List<FirewallRule> Rules { get; } = [];

    /// <summary>The interfaces of a chain of the family netdev.</summary>
    public IReadOnlyList<string> Cards { get; init; } = [];
}

/// <summary>
/// Follows an imagined packet through the rules of nftables and iptables. A condition that is not understood counts in
/// favour of the packet, so a block that is reported is certain.
/// </summary>
internal sealed class Firewall(IReadOnlyList<FirewallChain> chains)
{
    /// <summary>The kernel's own limit for nested jumps.</summary>
    private const int DepthMax = 16;

    private const string Accepted = "";

    private static readonly string[] Inbound = ["ingress", "prerouting", "input"], Outbound = ["output", "postrouting"];

    public IReadOnlyList<string> NotChecked { get; private init; } = [];

    public static Firewall Read()
    {
        var chains = new List<FirewallChain>();
        var unread = new List<string>();
        foreach (var family in (string[])["ip", "ip6"])
        {
            Add($"{family}tables-nft-save", [], text => IptablesRules.Parse(family, text));
            // The legacy tools would load their kernel modules.
            if (Files.OfKernel($"/proc/net/{family}_tables_names").Length > 0)
            {
                Add($"{family}tables-legacy-save", [], text => IptablesRules.Parse(family, text));
            }
        }

        Add("nft", ["--json", "list", "ruleset"], NftablesRules.Parse);
        if (ToolEnvironment.Find("nft") is null && ToolEnvironment.Find("iptables-nft-save") is null)
        {
            unread.Add("the firewall, as neither nft nor iptables is installed");
        }

        return new Firewall(chains) { NotChecked = unread };

        void Add(string tool, string[] arguments, Func<string, List<FirewallChain>> parse)
        {
            if (ToolEnvironment.Find(tool) is null)
            {
                return;
            }

            try
            {
                var listed = HostInspector.Run(tool, tool, arguments);
                chains.AddRange(listed.ExitCode == 0 ? parse(listed.StandardOutput) : throw new FormatException());
            }
            catch (Exception e) when (e is ResourceActionException or FormatException or System.Text.Json.JsonException)
            {
                unread.Add($"the firewall rules that {tool} could not list");
            }
        }
    }

    /// <summary>Names the chain that keeps a client, or for null every client, from a port; null for none.</summary>
    public string? BlocksClient(SocketName server, IPAddress? client, string? card)
    {
        var packet = Packet.Opening(server, client, card);
        return Blocks(Inbound, packet) ?? Blocks(Outbound, packet.Reply)
            ?? (server.IsLocal ? Blocks(Outbound, packet) : null);
    }

    /// <summary>The same for a connection that this host opens.</summary>
    public string? BlocksCall(SocketName server, string? card)
    {
        var packet = Packet.Opening(server, null, card);
        // Port 0 stands for a neighbour that this host only answers.
        return Blocks(Outbound, server.Port == 0 ? packet with { State = "established" } : packet)
            ?? Blocks(Inbound, server.IsLocal ? packet : packet.Reply);
    }

    public string? BlocksArp(IPAddress address, string card)
    {
        var packet = new Packet("arp", "arp", "new") { To = address, Card = card };
        return Blocks(Inbound, packet) ?? Blocks(Outbound, packet.Reply);
    }

    private string? Blocks(string[] hooks, Packet packet) => chains
        .Where(chain => hooks.Contains(chain.Hook) && (chain.Family == packet.Family
            || (chain.Family == "inet" && packet.Family != "arp") || chain.Cards.Contains(packet.Card)))
        .Select(chain => Follow(chain, packet, 0) ?? (chain.Drops ? $"the policy of {Title(chain)}" : Accepted))
        .FirstOrDefault(verdict => verdict != Accepted);

    /// <summary>Returns <see cref="Accepted"/>, what drops the packet, or null if the chain does not decide.</summary>
    private string? Follow(FirewallChain chain, Packet packet, int depth)
    {
        foreach (var rule in chain.Rules.Where(rule => rule.Conditions.All(one => packet.Meets(one) != false)))
        {
            var isCertain = rule.Conditions.All(one => packet.Meets(one) == true);
            var verdict = rule.Verdict switch
            {
                "drop" => $"a rule in {Title(chain)}",
                "return" => null,
                "jump" or "goto" when depth < DepthMax
                    && chains.FirstOrDefault(one => one.Table == chain.Table && one.Name == rule.Chain) is { } next =>
                    Follow(next, packet, depth + 1),
                _ => Accepted,
            };
            if (verdict == Accepted || (isCertain && (verdict is not null || rule.Verdict != "jump")))
            {
                return verdict;
            }

            // The packet may leave the chain here, or stay and be accepted later.
            if (verdict is null && rule.Verdict != "jump")
            {
                var rest = new FirewallChain(chain.Family, chain.Table, chain.Name, "", false);
                rest.Rules.AddRange(chain.Rules.Skip(chain.Rules.IndexOf(rule) + 1));
                return depth >= DepthMax || Follow(rest, packet, depth + 1) == Accepted ? Accepted : null;
            }
        }

        return null;
    }

    private static string Title(FirewallChain chain) => $"chain {chain.Name} of {chain.Table}";
}
