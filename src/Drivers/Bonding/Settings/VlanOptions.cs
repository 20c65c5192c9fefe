using Microkernel.Driver;

namespace Microkernel.Drivers.Bonding.Settings;

/// <summary>Which VLAN of which interface it is; a name as bond0.100 says both.</summary>
internal static class VlanOptions
{
    private const int IdMin = 1, IdMax = 4094;

    public static InterfaceSettings AddTo(InterfaceSettings settings, ParameterReader parameters)
    {
        var dot = settings.Device.LastIndexOf('.');
        var link = parameters.Text("link") ?? (dot > 0 ? settings.Device[..dot] : null)
            ?? throw new AgentArgumentException(
                "parameters[\"link\"]",
                $"must be given: \"{settings.Device}\" does not name its parent interface, as bond0.100 does");
        if (!SettingsReader.IsName(link) || link == settings.Device)
        {
            throw parameters.Wrong("link", "the name of another interface");
        }

        var id = parameters.Number("id", IdMin, IdMax)
            ?? (dot > 0 && int.TryParse(settings.Device[(dot + 1)..], out var named) && named is >= IdMin and <= IdMax
                ? (long?)named
                : null)
            ?? throw new AgentArgumentException(
                "parameters[\"id\"]",
                $"must be given: \"{settings.Device}\" does not end in a VLAN ID, as bond0.100 does");
        return settings with { Ports = [link], VlanId = id };
    }
}
