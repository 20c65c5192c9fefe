using Microkernel.Import.HeartbeatConf;
using Microkernel.Import.Sources;

namespace Microkernel.Import.HostNetworks;

/// <summary>Reads interfaces(5) of Debian's ifupdown: an element for each interface, with its options.</summary>
internal static class InterfacesReader
{
    // Options by their names in netplan, which the importer knows.
    private static readonly Dictionary<string, string> Names = new()
    {
        ["bond-slaves"] = "interfaces",
        ["slaves"] = "interfaces",
        ["bridge-ports"] = "interfaces",
        ["bond-miimon"] = "mii-monitor-interval",
        ["bond-updelay"] = "up-delay",
        ["bond-downdelay"] = "down-delay",
        ["bond-xmit-hash-policy"] = "transmit-hash-policy",
        ["bridge-stp"] = "stp",
        ["bridge-fd"] = "forward-delay",
        ["bridge-hello"] = "hello-time",
        ["bridge-maxage"] = "max-age",
        ["bridge-ageing"] = "ageing-time",
        ["bridge-bridgeprio"] = "priority",
        ["vlan-raw-device"] = "link",
        ["vlan-id"] = "id",
        ["address"] = "addresses",
        ["hwaddress"] = "macaddress",
        ["gateway"] = "gateway4",
    };

    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file)
    {
        var lines = WordLineReader.Read(content, file.Name);
        var root = new SourceElement(file.Name, 1, 1, SourceStyle.Tags) { IsHandled = true, Shown = file.Name };
        SourceElement? current = null;
        foreach (var line in lines.Attributes)
        {
            if (line.Name == "iface")
            {
                var words = line.Value.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
                current = root.Children.FirstOrDefault(c => c.Label == words.FirstOrDefault(string.Empty));
                if (current is null)
                {
                    root.Add(current = new SourceElement("iface", line.Line, 1,
                        SourceStyle.Tags)
                    { Label = words.FirstOrDefault(string.Empty) });
                }
            }
            else if (line.Name is "auto" or "allow-hotplug" or "allow-auto" or "source" or "source-directory"
                or "mapping" or "rename" or "no-auto-down")
            {
                current = null;
            }
            else if (current is not null)
            {
                var plain = line.Name.Replace('_', '-');
                var key = Names.GetValueOrDefault(plain, plain.StartsWith("bond-", StringComparison.Ordinal)
                    ? plain["bond-".Length..] : plain);
                current.Add(new SourceAttribute(current, line.Name, line.Value, line.Line, line.Column) { Key = key });
            }
        }

        root.Add(lines.Comments.ToList());
        return root;
    }
}
