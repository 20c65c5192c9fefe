using System.Text;
using System.Text.RegularExpressions;

namespace Microkernel.Drivers.Drbd.Configuration;

/// <summary>Writes a resource as drbd.conf(5) has it, for DRBD 8.4 or 9.</summary>
internal static partial class ConfigurationText
{
    /// <summary>First words of each file that the driver owns.</summary>
    public const string Mark = "# Written by Microkernel";

    /// <summary>Returns the text.</summary>
    /// <param name="spec">The resource.</param>
    /// <param name="isNine">Whether it is for DRBD 9.</param>
    /// <param name="handlers">Handlers of the driver, by name; they take the place of those that the spec has.</param>
    public static string Of(DrbdSpec spec, bool isNine, IReadOnlyDictionary<string, string> handlers)
    {
        var text = new StringBuilder($"{Mark} from the parameters of a resource: what is changed here is lost.\n");
        text.Append($"resource {spec.Name} {{\n");
        foreach (var section in (string[])["net", "disk", "options", "handlers"])
        {
            var options = spec.Sections[section].ToDictionary();
            // The option has moved between the two.
            if (section == (isNine ? "net" : "disk"))
            {
                options["fencing"] = spec.Sections["fencing"]["fencing"];
            }

            // The cluster promotes; a program that merely opens the disk does not.
            if (section == "options" && isNine)
            {
                options.TryAdd("auto-promote", "no");
            }

            foreach (var (name, command) in section == "handlers" ? handlers : new Dictionary<string, string>())
            {
                options[name] = command;
            }

            if (options.Count > 0)
            {
                text.Append($"    {section} {{\n").AppendJoin("", options.Select(Line)).Append("    }\n");
            }
        }
        foreach (var host in spec.Hosts)
        {
            AppendHost(text, host, isNine, isNine ? host.Address : OnlyAddress(host));
        }

        if (isNine && spec.Hosts.All(host => host.HasDisk && host.AddressesTo.Count == 0))
        {
            text.Append($"    connection-mesh {{\n        hosts {Names(spec)};\n    }}\n");
        }
        else if (isNine)
        {
            AppendConnections(text, spec.Hosts);
        }

        return text.Append("}\n").ToString();
    }

    private static void AppendHost(StringBuilder text, DrbdHost host, bool isNine, string address)
    {
        text.Append($"    on {host.HostName} {{\n");
        if (isNine)
        {
            text.Append($"        node-id {host.Id};\n");
        }

        text.Append($"        address {address};\n");
        foreach (var volume in host.Volumes)
        {
            text.Append($"        volume {volume.Number} {{\n")
                .Append($"            device {volume.Device};\n")
                .Append($"            disk {volume.Disk};\n")
                .Append($"            meta-disk {volume.MetaDisk};\n")
                .Append("        }\n");
        }

        text.Append("    }\n");
    }

    /// <summary>DRBD 8.4 has one connection with one path.</summary>
    private static string OnlyAddress(DrbdHost host) =>
        host.AddressesTo.Values.FirstOrDefault(addresses => addresses.Count > 0)?[0] ?? host.Address;

    private static void AppendConnections(StringBuilder text, IReadOnlyList<DrbdHost> hosts)
    {
        foreach (var (one, other) in hosts.SelectMany((one, i) => hosts.Skip(i + 1).Select(other => (one, other))))
        {
            text.Append("    connection {\n");
            var (here, there) =
                (one.AddressesTo.GetValueOrDefault(other.Node), other.AddressesTo.GetValueOrDefault(one.Node));
            foreach (var (from, to) in (here ?? [one.Address]).Zip(there ?? [other.Address]))
            {
                text.Append("        path {\n")
                    .Append($"            host {one.HostName} address {from};\n")
                    .Append($"            host {other.HostName} address {to};\n")
                    .Append("        }\n");
            }

            // A node without a disk is never promoted and has nothing to diverge: its loss must not hold up I/O.
            if (!one.HasDisk || !other.HasDisk)
            {
                text.Append("        net {\n            fencing dont-care;\n        }\n");
            }

            text.Append("    }\n");
        }
    }

    private static string Line(KeyValuePair<string, string> option) =>
        $"        {option.Key} {(Word().IsMatch(option.Value) ? option.Value : $"\"{option.Value}\"")};\n";

    private static string Names(DrbdSpec spec) => string.Join(' ', spec.Hosts.Select(host => host.HostName));

    [GeneratedRegex("^[A-Za-z0-9_-]+\\z")]
    private static partial Regex Word();
}
