using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary>The options for a guest's network.</summary>
internal sealed class NetworkOptions
{
    private readonly Option<string[]> _bridges = new("--bridge")
    {
        Description = "A bridge for a network card; br0:20 confines the card to VLAN 20. Repeat it for more.",
        HelpName = "BRIDGE",
    };

    private readonly Option<string?> _address = new("--address")
    {
        Description = "For cloud-init, the first card's address, such as 10.1.4.20/24. Default: by DHCP.",
        HelpName = "ADDRESS",
    };

    private readonly Option<string?> _gateway = new("--gateway")
    {
        Description = "For cloud-init, the default gateway.",
        HelpName = "ADDRESS",
    };

    private readonly Option<string[]> _dns = new("--dns")
    {
        Description = "For cloud-init, a name server. Repeat it for more.",
        HelpName = "ADDRESS",
    };

    private readonly Option<int?> _vlan = new("--vlan")
    {
        Description = "For cloud-init, the VLAN with which the guest tags the first card's packets.",
        HelpName = "ID",
    };

    private readonly Option<string?> _config = new("--network-config")
    {
        Description = "A local file with a whole network configuration for cloud-init.",
        HelpName = "FILE",
    };

    /// <summary>Returns the option for a field of a guest's recipe.</summary>
    public static string OptionOf(string field) =>
        field == "bridges" ? "--bridge" : $"--{field.Split('.')[^1].Replace('_', '-')}";

    public void AddTo(Command command) =>
        Array.ForEach<Option>([_bridges, _address, _gateway, _dns, _vlan, _config], command.Add);

    public string[] Bridges(CommandSession session) => session.Value(_bridges) ?? [];

    /// <summary>Returns null if cloud-init is told nothing.</summary>
    public GuestNetwork? Read(CommandSession session)
    {
        var network = new GuestNetwork
        {
            Address = session.Value(_address) ?? "",
            Gateway = session.Value(_gateway) ?? "",
            Dns = { session.Value(_dns) ?? [] },
            Config = LocalFiles.Read(session, _config) ?? "",
        };
        if (session.Value(_vlan) is { } vlan)
        {
            network.Vlan = vlan;
        }

        return network.Equals(new GuestNetwork()) ? null : network;
    }
}
