using Microkernel.Driver;
using Microkernel.Driver.V1;
using static Microkernel.Drivers.Bonding.Catalogue.Parameters;

namespace Microkernel.Drivers.Bonding.Catalogue;

/// <summary>What bonding:bridge is and takes.</summary>
internal static class BridgeCatalogue
{
    public static Agent Agent { get; } = new Agent
    {
        Name = "bonding:bridge",
        Summary = "Keeps a bridge, the switch that guests are connected to.",
        Description = "A bridge that is there already is adopted without losing a packet; ports that are not declared, "
            + "as those of guests, stay in it. The attribute links-DEVICE of the node says how many declared ports "
            + "have a link.",
        Parameters =
        {
            Text("device", "Name of the interface; that of the resource by default."),
            Text("ports", "Interfaces in it, with commas between."),
            Flag("stp", "Whether it takes part in the spanning tree protocol.", "false"),
            Time("forward-delay", "How long a port listens, and then learns, before it forwards."),
            Time("hello-time", "How often a root bridge says that it is there."),
            Time("max-age", "How long another bridge may be unheard."),
            Time("ageing-time", "How long an address is remembered."),
            Number("priority", "Priority of the bridge; the lowest becomes root."),
            Family("path-cost.PORT", "Cost of a port in the spanning tree."),
            Flag("vlan-filtering", "Whether ports carry only the VLANs that are declared for them.", "false"),
            Family("vlans.PORT", "VLANs of a port, such as 10,20-30, with u behind the untagged one: 1u."),
            Common("bridge"),
        },
        Actions = { InterfaceActions.All },
    }.RestartsOnlyFor("device");
}
