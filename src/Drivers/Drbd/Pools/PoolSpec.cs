using System.Net;
using System.Text.RegularExpressions;
using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>One of the two hosts of a pool.</summary>
internal sealed record PoolHost(string Node, string Disk, IPAddress Address);

/// <summary>The parameters of drbd:pool, read and checked.</summary>
/// <param name="Name">Name of the pool.</param>
/// <param name="Hosts">Sorted by node.</param>
internal sealed partial record PoolSpec(string Name, IReadOnlyList<PoolHost> Hosts)
{
    /// <exception cref="AgentArgumentException">A parameter is missing or malformed.</exception>
    public static PoolSpec Read(string name, AgentParameters parameters)
    {
        var nodes = parameters.Values.Keys.Select(key => AddressName().Match(key)).Where(match => match.Success)
            .Select(match => match.Groups[1].Value).Order(StringComparer.Ordinal).ToList();
        return nodes.Count == 2
            ? new PoolSpec(CheckName("resource", name), nodes.ConvertAll(node => ReadHost(parameters, node)))
            : throw new AgentArgumentException(
                "parameters[\"on.NODE.address\"]", $"is given for {nodes.Count} nodes, expected 2");
    }

    /// <summary>Returns the name of a pool or volume if LVM, DRBD and paths can all take it.</summary>
    public static string CheckName(string field, string name) => NameForm().IsMatch(name)
        ? name
        : throw new AgentArgumentException(field, $"got \"{name}\", expected 1 to 40 letters, digits and dashes");

    private static PoolHost ReadHost(AgentParameters parameters, string node)
    {
        var reader = new ParameterReader(parameters, node);
        if (!reader.Required("disk").StartsWith("/dev/", StringComparison.Ordinal))
        {
            throw reader.Wrong("disk", "a path below /dev");
        }

        return IPAddress.TryParse(reader.Required("address"), out var address)
            ? new PoolHost(node, reader.Required("disk"), address)
            : throw reader.Wrong("address", "an IP address without a port");
    }

    [GeneratedRegex(@"^on\.(.+)\.address\z")]
    private static partial Regex AddressName();

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9-]{0,39}\z")]
    private static partial Regex NameForm();
}
