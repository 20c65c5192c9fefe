using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Bonding.Settings;
using static Microkernel.Drivers.Bonding.Catalogue.Parameters;

namespace Microkernel.Drivers.Bonding.Catalogue;

/// <summary>What bonding:bond is and takes.</summary>
internal static class BondCatalogue
{
    public static Agent Agent { get; } = new Agent
    {
        Name = "bonding:bond",
        Summary = "Keeps several links together as one that survives the loss of any.",
        Description = "A bond that is there already is adopted without losing a packet. The attribute links-DEVICE of "
            + "the node says how many of its links can carry traffic now: a rule can take guests away from a node with "
            + "none.",
        Parameters =
        {
            Text("device", "Name of the interface; that of the resource by default."),
            Text("ports", "Comma-separated interfaces, by name or bus address, such as bus-pci-0000:06:00.1.",
                required: true),
            Word("mode", "How the links share the work.", "active-backup"),
            Time("miimon", "How often each link is checked.", "100ms"),
            Time("updelay", "How long a link must be up before it is used; a multiple of miimon."),
            Time("downdelay", "How long a link must be down before it is given up; a multiple of miimon."),
            Time("arp-interval", "How often neighbours are asked by ARP whether a link works, in place of miimon."),
            Text("arp-ip-target", "Addresses to ask, with commas between; must be given with arp-interval."),
            Word("arp-validate", "Which answers by ARP count."),
            Text("primary", "The port that is used whenever it works."),
            Word("primary-reselect", "When the primary is used again after it was down."),
            Word("fail-over-mac", "Whose hardware address the bond has."),
            Number("num-grat-arp", "How often the neighbours are notified after a change of links."),
            Word("lacp-rate", "How often the partner of 802.3ad is asked for a sign of life."),
            Word("xmit-hash-policy", "What decides which link a packet takes."),
            Word("ad-select", "Which aggregator of 802.3ad is used."),
            Number("min-links", "Links that must work for the bond to be up (802.3ad)."),
            Common("bonding"),
        },
        Actions = { InterfaceActions.All },
    }.RestartsOnlyFor("device");

    /// <summary>An option by its words, or by their numbers.</summary>
    private static Parameter Word(string name, string summary, string? standard = null) => Select(
        name, summary, standard,
        BondOptions.Words[name].Concat(BondOptions.Words[name].Select((_, number) => $"{number}")));
}
