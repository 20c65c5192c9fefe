using System.Net;
using System.Text.RegularExpressions;
using Microkernel.Driver;

namespace Microkernel.Drivers.Bonding.Settings;

/// <summary>Reads what all kinds of interfaces are declared by in the same way.</summary>
internal static partial class SettingsReader
{
    /// <summary>Reads the parameters of a resource as they count on a node.</summary>
    /// <exception cref="AgentArgumentException">One is missing or malformed.</exception>
    public static InterfaceSettings Read(InterfaceKind kind, ParameterReader parameters, string resource)
    {
        var settings = new InterfaceSettings
        {
            Resource = resource,
            Kind = kind,
            Device = Device(parameters, resource),
            Ports = [.. parameters.List("ports").Select(port => PciPorts.NameOf(port)).Distinct()],
            Mtu = parameters.Number("mtu", 68, 65535),
            Mac = Mac(parameters),
            Addresses = Addresses(parameters),
            Gateway = Gateway(parameters),
            RemoveOnStop = parameters.OneOf("on-stop", "keep", "remove") == "remove",
        };
        foreach (var port in settings.Ports)
        {
            if (!IsName(port) || port == settings.Device)
            {
                throw parameters.Wrong("ports", "names of other interfaces, with commas between");
            }
        }
        return kind switch
        {
            InterfaceKind.Bond => BondOptions.AddTo(settings, parameters),
            InterfaceKind.Bridge => BridgeOptions.AddTo(settings, parameters),
            _ => VlanOptions.AddTo(settings, parameters),
        };
    }

    /// <summary>Reads what is given for any other file of the kernel's folder.</summary>
    public static IEnumerable<KernelOption> Others(ParameterReader parameters, string folder)
    {
        foreach (var (name, value) in parameters.Family("option"))
        {
            if (!FileName().IsMatch(name))
            {
                throw parameters.Wrong($"option.{name}", "the name of an option: lower case letters, digits and _");
            }

            yield return new KernelOption($"option.{name}", $"{folder}/{name}", value);
        }
    }

    private static string Device(ParameterReader parameters, string resource)
    {
        if (parameters.Text("device") is { } given)
        {
            return IsName(given) ? given : throw parameters.Wrong("device", Expected);
        }

        // An instance of a clone is "name:0".
        var name = resource.Split(':')[0];
        return IsName(name) ? name : throw new AgentArgumentException(
            "parameters[\"device\"]",
            $"must be given: the resource's name, \"{name}\", cannot be that of an interface");
    }

    private const string Expected = "the name of an interface: 1 to 15 characters without blanks, ':' and '/'";

    /// <summary>What the kernel takes (dev_valid_name), and no program takes for an option.</summary>
    public static bool IsName(string name) =>
        name.Length is > 0 and <= 15 && name is not ("." or "..") && name[0] != '-'
        && !name.Any(c => c is '/' or ':' || char.IsWhiteSpace(c) || !char.IsAscii(c));

    private static string? Mac(ParameterReader parameters) =>
        parameters.Text("mac") is not { } mac ? null
            : MacForm().IsMatch(mac) ? mac.ToLowerInvariant()
            : throw parameters.Wrong("mac", "a hardware address as 52:54:00:12:34:56");

    private static List<IPNetworkAddress> Addresses(ParameterReader parameters) =>
    [
        .. parameters.List("addresses").Select(text => IPNetworkAddress.TryParse(text, out var address)
            ? address
            : throw parameters.Wrong("addresses", "addresses with prefix as 192.168.1.101/24, with commas between")),
    ];

    private static IPAddress? Gateway(ParameterReader parameters) =>
        parameters.Text("gateway") is not { } text ? null
            : IPAddress.TryParse(text, out var address) ? address
            : throw parameters.Wrong("gateway", "an address as 192.168.1.254");

    [GeneratedRegex(@"^([0-9A-Fa-f]{2}:){5}[0-9A-Fa-f]{2}\z")]
    private static partial Regex MacForm();

    [GeneratedRegex(@"^[a-z0-9_]+\z")]
    private static partial Regex FileName();
}
