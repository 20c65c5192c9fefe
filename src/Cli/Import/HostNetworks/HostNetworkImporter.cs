using System.Globalization;
using Microkernel.Import.Sources;
using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.HostNetworks;

/// <summary>
/// Bonds and bridges of netplan and of interfaces(5), with the VLANs between them. All else there is the host's own.
/// </summary>
internal sealed class HostNetworkImporter(ImportContext context)
{
    private const string Boot = "the host's own network configuration brings it up at boot; the cluster adopts it";

    // By their names in netplan; times there are milliseconds for bonds and seconds for bridges.
    private static readonly Dictionary<string, Dictionary<string, string>> Parameters = new()
    {
        [NativeResource.Bond] = new()
        {
            ["mode"] = "mode",
            ["mii-monitor-interval"] = "miimon",
            ["up-delay"] = "updelay",
            ["down-delay"] = "downdelay",
            ["arp-interval"] = "arp-interval",
            ["arp-ip-targets"] = "arp-ip-target",
            ["arp-ip-target"] = "arp-ip-target",
            ["arp-validate"] = "arp-validate",
            ["primary"] = "primary",
            ["primary-reselect-policy"] = "primary-reselect",
            ["primary-reselect"] = "primary-reselect",
            ["fail-over-mac-policy"] = "fail-over-mac",
            ["fail-over-mac"] = "fail-over-mac",
            ["lacp-rate"] = "lacp-rate",
            ["transmit-hash-policy"] = "xmit-hash-policy",
            ["ad-select"] = "ad-select",
            ["min-links"] = "min-links",
        },
        [NativeResource.Bridge] = new()
        {
            ["stp"] = "stp",
            ["forward-delay"] = "forward-delay",
            ["hello-time"] = "hello-time",
            ["max-age"] = "max-age",
            ["ageing-time"] = "ageing-time",
            ["priority"] = "priority",
        },
        [NativeResource.Vlan] = new()
        {
            ["id"] = "id",
            ["link"] = "link",
        },
    };

    private static readonly string[] Modes =
        ["balance-rr", "active-backup", "balance-xor", "broadcast", "802.3ad", "balance-tlb", "balance-alb"];

    private readonly Dictionary<string, (NativeResource Resource, List<string> Nodes)> _made =
        new(StringComparer.Ordinal);

    /// <summary>Imports netplan's files.</summary>
    public static void ImportNetplan(IReadOnlyList<SourceElement> roots, ImportContext context)
    {
        var importer = new HostNetworkImporter(context);
        var devices = roots.SelectMany(r => r.TakeChildren("network").ToList()).SelectMany(n => n.Children)
            .SelectMany(s => s.Children.Select(d => (Device: d, d.Name, Agent: s.Name switch
            {
                "bonds" => NativeResource.Bond,
                "bridges" => NativeResource.Bridge,
                "vlans" => NativeResource.Vlan,
                _ => null,
            }))).ToList();
        importer.Import(devices);
        roots.ToList().ForEach(r => r.TakeWhole());
    }

    /// <summary>Imports files of ifupdown.</summary>
    public static void ImportInterfaces(IReadOnlyList<SourceElement> roots, ImportContext context)
    {
        var importer = new HostNetworkImporter(context);
        importer.Import(
            [.. roots.SelectMany(r => r.TakeChildren("iface").ToList()).Select(d => (d, d.Label, AgentOf(d)))]);
        roots.ToList().ForEach(r => r.TakeWhole());
    }

    private static string? AgentOf(SourceElement device) =>
        device.Attributes.Any(a => a.Name.StartsWith("bond", StringComparison.Ordinal) || a.Name == "slaves")
            ? NativeResource.Bond
            : device.Attributes.Any(a => a.Name is "bridge_ports" or "bridge-ports") ? NativeResource.Bridge
            : device.Find("link") is not null || device.Label.Contains('.') ? NativeResource.Vlan : null;

    // A VLAN is of interest where it lies on one of the others, or they on it.
    private void Import(List<(SourceElement Device, string Name, string? Agent)> devices)
    {
        var others = devices.Where(d => d.Agent is not null and not NativeResource.Vlan).ToList();
        var names = others.Select(d => d.Name)
            .Concat(others.SelectMany(
                d => Meaning("ports", d.Device.Find("interfaces")?.Value ?? string.Empty, false).Split(',')))
            .ToHashSet(StringComparer.Ordinal);
        foreach (var (device, name, agent) in devices)
        {
            if (agent is not null && (agent != NativeResource.Vlan || names.Contains(name)
                || names.Contains(device.Find("link")?.Value ?? name.Split('.')[0])))
            {
                Import(device, name, agent);
            }
        }

        foreach (var (resource, nodes) in _made.Values)
        {
            resource.Restrict(nodes);
        }

        NetworkStack.Bind(_made.ToDictionary(m => m.Key, m => m.Value.Resource), context);
    }

    private void Import(SourceElement device, string name, string agent)
    {
        var node = device.File.Host is { } host ? context.Nodes.Mention(host, device).Object.Name() : null;
        var isFirst = !_made.TryGetValue(name, out var known);
        if (isFirst)
        {
            known = (NativeResource.Create(agent, name, device, context), []);
            _made[name] = known;
            known.Resource.Set("device", name);
            known.Resource.Set("on-stop", "keep");
            _ = known.Resource.Clone;
        }

        known.Nodes.AddRange(node is null ? [] : [node]);
        foreach (var attribute in device.TakeChildren("parameters").ToList().Prepend(device)
            .SelectMany(e => e.Attributes)
            .ToList())
        {
            Take(attribute, known.Resource, node, isFirst);
        }

        context.Say(ChangedMeaning, device, $"{known.Resource.Title}: {Boot}");
    }

    private void Take(SourceAttribute attribute, NativeResource resource, string? node, bool isFirst)
    {
        var key = attribute.Key;
        var value = attribute.Value.Trim();
        if (key is "addresses" or "gateway4" or "gateway6" or "macaddress")
        {
            var parameter = key == "addresses" ? "addresses" : key == "macaddress" ? "mac" : "gateway";
            if (node is null)
            {
                context.Say(NoCounterpart, attribute,
                    $"it belongs to one host, but no directory name says which: set on.NODE.{parameter} for each");
                return;
            }

            resource.Set($"on.{node}.{parameter}", key == "addresses" ? WithPrefix(value, attribute.Owner) : value);
            context.Say(Mapped, attribute, $"{resource.Title} parameter on.{node}.{parameter}");
            return;
        }

        var agent = resource.Draft.Object.Resource.Agent;
        var found = key switch
        {
            "interfaces" => "ports",
            "mtu" => "mtu",
            _ => Parameters[agent].GetValueOrDefault(key),
        };
        if (found is null)
        {
            context.Say(Mapped, attribute, "a setting of the host's own network configuration");
            return;
        }

        var meant = Meaning(found, value, agent == NativeResource.Bond);
        if (isFirst)
        {
            resource.Set(found, meant);
        }
        else if (resource.ValueOf(found) != meant && node is not null)
        {
            resource.Set($"on.{node}.{found}", meant);
        }

        context.Say(Mapped, attribute, $"{resource.Title} parameter {found}");
    }

    private static string Meaning(string parameter, string value, bool isBond)
    {
        var isNumber = int.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        return parameter switch
        {
            "ports" => string.Join(',',
                value.Split([' ', ',', '\t'], StringSplitOptions.RemoveEmptyEntries).Where(p => p != "none")),
            "mode" when isNumber && number < Modes.Length => Modes[number],
            "miimon" or "updelay" or "downdelay" or "arp-interval" when isNumber => $"{number}ms",
            "forward-delay" or "hello-time" or "max-age" or "ageing-time" when isNumber && !isBond => $"{number}s",
            "stp" => value is "on" or "yes" or "true" ? "true" : "false",
            _ => value,
        };
    }

    private static string WithPrefix(string value, SourceElement device)
    {
        if (value.Contains('/') || device.Find("netmask")?.Value is not { } mask)
        {
            return value;
        }

        return System.Net.IPAddress.TryParse(mask, out var address) && mask.Contains('.')
            ? $"{value}/{address.GetAddressBytes().Sum(b => System.Numerics.BitOperations.PopCount(b))}"
            : $"{value}/{mask}";
    }
}
