using System.Net;
using System.Text.RegularExpressions;
using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Configuration;

/// <summary>Reads the parameters of drbd:resource.</summary>
internal static partial class SpecReader
{
    private const int NumberMax = 65535;
    private const int NodeIdMax = 31;

    /// <summary>Reads them for a node.</summary>
    /// <exception cref="AgentArgumentException">One is missing or malformed; the message names it.</exception>
    public static DrbdSpec Read(AgentParameters parameters, string resource, string node)
    {
        var reader = new ParameterReader(parameters, node);
        var hosts = Number([.. NodesOf(parameters).Select(name => ReadHost(parameters, name))]);
        if (hosts.Count < 2)
        {
            throw new AgentArgumentException(
                "parameters[\"on.NODE.address\"]", "must be given for each of the two nodes or more that have a side");
        }

        CheckConnections(hosts);
        var sections = new SectionReader(reader);
        // What it chose is seen from the kernel's module now; it must still be one that was.
        reader.OneOf("dialect", "8.4", "9");
        return new DrbdSpec
        {
            Name = Named(reader, "resource") ?? resource.Split(':')[0],
            MayCreateMetadata = reader.OneOf("create-metadata", "never", "if-missing") == "if-missing",
            PeersMax = (int?)reader.Number("max-peers", 1, NodeIdMax),
            InitialSource = reader.OneOf(
                "initial-source", [.. hosts.Where(host => host.HasDisk).Select(host => host.Node)]),
            VerifyInterval = ReadVerifyInterval(reader),
            SuspectTakesOver = ReadSuspectTakesOver(reader),
            Hosts = hosts,
            Sections = sections.Read(),
            AsksCore = sections.AsksCore,
        };
    }

    public static TimeSpan? ReadVerifyInterval(ParameterReader reader) =>
        reader.Duration("verify-interval", TimeSpan.FromMinutes(1), TimeSpan.FromDays(366));

    public static bool ReadSuspectTakesOver(ParameterReader reader) =>
        reader.OneOf("on-mismatch", "wait", "take-over") == "take-over";

    private static IEnumerable<string> NodesOf(AgentParameters parameters) =>
        parameters.Values.Keys
            .Where(name => name.StartsWith("on.", StringComparison.Ordinal)
                && name.EndsWith(".address", StringComparison.Ordinal) && name.Length > "on..address".Length)
            .Select(name => name["on.".Length..^".address".Length])
            .Order(StringComparer.Ordinal);

    /// <summary>Gives nodes without a number the place of their name, or the next one that is free.</summary>
    private static List<DrbdHost> Number(List<DrbdHost> hosts)
    {
        var taken = hosts.Select(host => host.Id).Where(id => id >= 0).ToHashSet();
        for (var i = 0; i < hosts.Count; i++)
        {
            if (hosts[i].Id >= 0)
            {
                continue;
            }

            var id = taken.Contains(i) ? Enumerable.Range(0, NodeIdMax + 1).First(free => !taken.Contains(free)) : i;
            taken.Add(id);
            hosts[i] = hosts[i] with { Id = id };
        }
        return hosts;
    }

    private static DrbdHost ReadHost(AgentParameters parameters, string node)
    {
        var reader = new ParameterReader(parameters, node);
        var address = ReadAddress(reader, "address", reader.Required("address"));
        var volumes = reader.Members("volume").Select(number => ReadVolume(reader, number)).ToList();
        if (volumes.Count == 0)
        {
            throw new AgentArgumentException("parameters[\"volume.0.disk\"]", "must be given");
        }

        return new DrbdHost(
            node, Named(reader, "host") ?? node, address, (int)(reader.Number("node-id", 0, NodeIdMax) ?? -1), volumes)
        {
            AddressesTo = reader.Family("address-to").Keys.ToDictionary(
                peer => peer,
                peer => (IReadOnlyList<string>)[.. reader.List($"address-to.{peer}")
                    .Select(one => ReadAddress(reader, $"address-to.{peer}", one))]),
        };
    }

    private static string ReadAddress(ParameterReader reader, string name, string address)
    {
        if (!IPEndPoint.TryParse(address, out var endpoint) || endpoint.Port == 0)
        {
            throw reader.Wrong(name, "an address and port, such as 10.0.0.71:7789 or [fd00::1]:7789");
        }

        var family = endpoint.AddressFamily == System.Net.Sockets.AddressFamily.InterNetworkV6 ? "ipv6" : "ipv4";
        return $"{family} {address}";
    }

    /// <summary>Refuses addresses for a connection that only one of its sides has.</summary>
    private static void CheckConnections(List<DrbdHost> hosts)
    {
        foreach (var host in hosts)
        {
            foreach (var (peer, addresses) in host.AddressesTo)
            {
                var there = hosts.Find(other => other.Node == peer
                    && other != host)?.AddressesTo.GetValueOrDefault(host.Node);
                if (there?.Count != addresses.Count)
                {
                    throw new AgentArgumentException(
                        $"parameters[\"on.{host.Node}.address-to.{peer}\"]",
                        $"must come with as many addresses in on.{peer}.address-to.{host.Node}");
                }
            }
        }
    }

    private static DrbdVolume ReadVolume(ParameterReader reader, string number)
    {
        var family = $"volume.{number}";
        if (!int.TryParse(number, out var parsed) || parsed is < 0 or > NumberMax)
        {
            throw new AgentArgumentException($"parameters[\"{family}\"]", $"expected a number from 0 to {NumberMax}");
        }

        return new DrbdVolume(
            parsed,
            Matching($"{family}.device", DeviceText(), "a device as /dev/drbd0, or /dev/drbd_NAME minor 3"),
            reader.Required($"{family}.disk") == "none"
                ? "none" : Matching($"{family}.disk", PathText(), "an absolute path without blanks, or none"),
            reader.Text($"{family}.meta-disk") is null or "internal"
                ? "internal"
                : Matching($"{family}.meta-disk", MetaDiskText(), "internal, or a disk as /dev/sdb1 or /dev/sdb1[0]")
                    .Replace(" ", "", StringComparison.Ordinal));

        string Matching(string name, Regex form, string expected) =>
            reader.Required(name) is var value && form.IsMatch(value) ? value : throw reader.Wrong(name, expected);
    }

    private static string? Named(ParameterReader reader, string name) =>
        reader.Text(name) is not { } value ? null
            : NameText().IsMatch(value) ? value
            : throw reader.Wrong(name, "letters, digits, dots, dashes and underscores");

    /// <summary>drbd.conf(5): a name below /dev/drbd may be any, with the number behind it.</summary>
    [GeneratedRegex(@"^(/[\w./:+@-]+|(/dev/drbd[\w./:+@-]* +)?minor +\d{1,7})\z")]
    private static partial Regex DeviceText();

    [GeneratedRegex(@"^/[\w./:+@-]+\z")]
    private static partial Regex PathText();

    [GeneratedRegex(@"^/[\w./:+@-]+( *\[ *\d+ *\])?\z")]
    private static partial Regex MetaDiskText();

    [GeneratedRegex(@"^[\w][\w.-]{0,127}\z")]
    private static partial Regex NameText();
}
