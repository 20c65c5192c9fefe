using System.Globalization;
using Microkernel.Import.Cib;
using Microkernel.Import.Sources;

namespace Microkernel.Import.HeartbeatConf;

/// <summary>
/// Imports haresources of Heartbeat: each line is a node and what it runs, in the order of its start. It is read into
/// the elements that a CIB has for the same.
/// </summary>
internal static class HaresourcesImporter
{
    // Enough to choose the node, and less than anything that is said to stay.
    private const string Preference = "100";

    // Agents of Heartbeat that are no scripts of the system's own.
    private static readonly HashSet<string> Agents =
        ["Filesystem", "LVM", "MailTo", "Raid1", "SendArp", "apache", "db2", "portblock", "drbddisk"];

    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file) =>
        WordLineReader.Read(content, file.Name);

    public static void Import(SourceElement root, ImportContext context)
    {
        var configuration = New("configuration", root.Line);
        configuration.File = root.File;
        var (resources, constraints) = (New("resources", 1), New("constraints", 1));
        configuration.Add(resources);
        configuration.Add(constraints);
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var line in root.Attributes)
        {
            line.IsHandled = true;
            context.Nodes.Mention(line.Name, root);
            var id = Free($"{line.Name}-services", names);
            var group = New("group", line.Line, ("id", id));
            group.Shown = $"line of {line.Name}";
            resources.Add(group);
            foreach (var word in line.Value.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries))
            {
                group.Add(Primitive(word, line.Line, names));
            }

            var location = New(
                "rsc_location", line.Line, ("id", $"{id}-at-home"), ("rsc", id), ("node", line.Name),
                ("score", Preference));
            location.Shown = line.Name;
            constraints.Add(location);
        }

        CibImporter.ImportConfiguration(configuration, context);
    }

    // AGENT::PARAMETER::PARAMETER, or an address alone.
    private static SourceElement Primitive(string word, int line, HashSet<string> names)
    {
        var parts = word.Split("::");
        var (agent, parameters) = char.IsAsciiDigit(word[0]) ? ("IPaddr", new[] { word }) : (parts[0], parts[1..]);
        var telling = parameters.ElementAtOrDefault(agent == "Filesystem" && parameters.Length > 1 ? 1 : 0) ?? "";
        var label = telling.Split('/', StringSplitOptions.RemoveEmptyEntries) is [var first, ..]
            ? $"{agent}-{first}"
            : agent;
        var primitive = New("primitive", line, ("id", Free(ObjectNamer.Valid(label), names)));
        primitive.Shown = word;
        var pairs = New("instance_attributes", line);
        if (agent.ToUpperInvariant() is "IPADDR" or "IPADDR2")
        {
            Add(primitive, line, ("class", "ocf"), ("provider", "heartbeat"), ("type", "IPaddr2"));
            var address = parameters.FirstOrDefault(string.Empty).Split('/');
            Pair("ip", address[0]);
            Pair("cidr_netmask", address.ElementAtOrDefault(1));

            // The interface and the broadcast address may come in either order.
            foreach (var more in address.Skip(2).Where(part => part.Length > 0))
            {
                Pair(char.IsAsciiDigit(more[0]) ? "broadcast" : "nic", more.Split(':')[0]);
                Pair("iflabel", more.Split(':').ElementAtOrDefault(1));
            }

            // Heartbeat's script always took the address off the loopback, as a director that also serves needs.
            Pair("lvs_support", agent.EndsWith('2') && !address[0].Contains(':') ? "true" : null);
        }
        else
        {
            Add(primitive, line, ("class", Agents.Contains(agent) || parameters.Length > 0 ? "heartbeat" : "lsb"),
                ("type", agent));
            for (var i = 0; i < parameters.Length; i++)
            {
                Pair((i + 1).ToString(CultureInfo.InvariantCulture), parameters[i]);
            }
        }

        primitive.Add(pairs);
        return primitive;

        void Pair(string name, string? value)
        {
            if (!string.IsNullOrEmpty(value))
            {
                var pair = New("nvpair", line, ("name", name), ("value", value));
                pair.Shown = word;
                pairs.Add(pair);
            }
        }
    }

    private static string Free(string wanted, HashSet<string> names)
    {
        var name = wanted;
        for (var i = 2; !names.Add(name); i++)
        {
            name = $"{wanted}-{i}";
        }

        return name;
    }

    private static SourceElement New(string name, int line, params (string Name, string Value)[] attributes)
    {
        var element = new SourceElement(name, line, 1, SourceStyle.Commands) { IsHandled = true };
        Add(element, line, attributes);
        return element;
    }

    private static void Add(SourceElement element, int line, params (string Name, string Value)[] attributes)
    {
        foreach (var (name, value) in attributes)
        {
            element.Add(new SourceAttribute(element, name, value, line, 1));
        }
    }
}
