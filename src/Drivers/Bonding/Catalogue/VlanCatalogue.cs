using Microkernel.Driver;
using Microkernel.Driver.V1;
using static Microkernel.Drivers.Bonding.Catalogue.Parameters;

namespace Microkernel.Drivers.Bonding.Catalogue;

/// <summary>What bonding:vlan is and takes.</summary>
internal static class VlanCatalogue
{
    public static Agent Agent { get; } = new Agent
    {
        Name = "bonding:vlan",
        Summary = "Keeps one VLAN of another interface as an interface of its own.",
        Description =
            "One that is there already is adopted. The attribute links-DEVICE of the node is 1 while it can carry "
                + "traffic, 0 while it cannot.",
        Parameters =
        {
            Text("device", "Name of the interface, such as bond0.100; that of the resource by default."),
            Text("link", "The interface beneath it; by default what is before the last dot of its name."),
            Number("id", "Number of the VLAN, 1 to 4094; by default what is behind that dot."),
            Common(),
        },
        Actions = { InterfaceActions.All },
    }.RestartsOnlyFor("device", "link", "id");
}
