using System.Globalization;
using System.Net;
using Microkernel.Driver;

namespace Microkernel.Drivers.Bonding.Settings;

/// <summary>Options of a bond (bonding.txt of the kernel), in the order in which it takes them.</summary>
internal static class BondOptions
{
    /// <summary>
    /// Words of options, each at the place of its number, which the kernel and configurations written for its module
    /// take as well (bond_options.c).
    /// </summary>
    public static readonly IReadOnlyDictionary<string, IReadOnlyList<string>> Words =
        new Dictionary<string, IReadOnlyList<string>>
        {
            ["mode"] =
                ["balance-rr", "active-backup", "balance-xor", "broadcast", "802.3ad", "balance-tlb", "balance-alb"],
            ["arp-validate"] = ["none", "active", "backup", "all", "filter", "filter_active", "filter_backup"],
            ["primary-reselect"] = ["always", "better", "failure"],
            ["fail-over-mac"] = ["none", "active", "follow"],
            ["lacp-rate"] = ["slow", "fast"],
            ["xmit-hash-policy"] = ["layer2", "layer3+4", "layer2+3", "encap2+3", "encap3+4", "vlan+srcmac"],
            ["ad-select"] = ["stable", "bandwidth", "count"],
        };

    /// <summary>Options whose values go to the kernel as they are, and what it wants before it changes them.</summary>
    private static readonly IReadOnlyList<(string Parameter, OptionNeed Need, bool AfterPorts)> Plain =
    [
        ("fail-over-mac", OptionNeed.Empty, false),
        ("lacp-rate", OptionNeed.Down, false),
        ("ad-select", OptionNeed.Down, false),
        ("xmit-hash-policy", OptionNeed.None, false),
        ("min-links", OptionNeed.None, false),
        ("num-grat-arp", OptionNeed.None, false),
        ("primary-reselect", OptionNeed.None, false),
        ("primary", OptionNeed.None, true),
    ];

    private static readonly TimeSpan TimeMax = TimeSpan.FromMinutes(5);

    public static InterfaceSettings AddTo(InterfaceSettings settings, ParameterReader parameters)
    {
        if (settings.Ports.Count == 0)
        {
            throw new AgentArgumentException("parameters[\"ports\"]", "must be given: the interfaces in the bond");
        }

        if (parameters.Text("primary") is { } primary && !settings.Ports.Contains(primary))
        {
            throw parameters.Wrong("primary", "one of ports");
        }

        return settings with
        {
            Options =
            [
                Of("mode", Word(parameters, "mode") ?? "active-backup") with { Need = OptionNeed.Empty },
                .. Monitoring(parameters),
                .. Plain.Where(option => parameters.Text(option.Parameter) is not null)
                    .Select(option => Of(option.Parameter, Word(parameters, option.Parameter)!) with
                    {
                        Need = option.Need,
                        AfterPorts = option.AfterPorts,
                    }),
                .. SettingsReader.Others(parameters, "bonding"),
            ],
        };
    }

    private static IEnumerable<KernelOption> Monitoring(ParameterReader parameters)
    {
        var interval = Milliseconds(parameters, "arp-interval");
        if (interval is null or "0")
        {
            yield return Of("miimon", Milliseconds(parameters, "miimon") ?? "100");
            foreach (var delay in (string[])["updelay", "downdelay"])
            {
                if (Milliseconds(parameters, delay) is { } time)
                {
                    yield return Of(delay, time);
                }
            }
            yield break;
        }
        if (Milliseconds(parameters, "miimon") is not (null or "0"))
        {
            throw parameters.Wrong("miimon", "nothing: arp-interval is given, and a bond is watched in one way");
        }

        var targets = parameters.List("arp-ip-target");
        if (targets.Count == 0 || !targets.All(target => IPAddress.TryParse(target, out _)))
        {
            throw targets.Count == 0
                ? new AgentArgumentException("parameters[\"arp-ip-target\"]", "must be given with arp-interval")
                : parameters.Wrong("arp-ip-target", "comma-separated addresses, such as 192.168.1.254");
        }

        yield return Of("arp-ip-target", string.Join(',', targets)) with { IsList = true };
        // The kernel then ends the watch by miimon by itself.
        yield return Of("arp-interval", interval);
        if (Word(parameters, "arp-validate") is { } validate)
        {
            yield return Of("arp-validate", validate);
        }
    }

    /// <summary>Gets the word of an option that has some, also where its number was given.</summary>
    private static string? Word(ParameterReader parameters, string name)
    {
        if (parameters.Text(name) is not { } text || !Words.TryGetValue(name, out var words))
        {
            return parameters.Text(name);
        }

        return text.Length == 1 && char.IsAsciiDigit(text[0]) && text[0] - '0' < words.Count
            ? words[text[0] - '0'] : parameters.OneOf(name, words);
    }

    private static string? Milliseconds(ParameterReader parameters, string name) =>
        parameters.Duration(name, TimeSpan.Zero, TimeMax)?.TotalMilliseconds
            .ToString("F0", CultureInfo.InvariantCulture);

    private static KernelOption Of(string parameter, string value) =>
        new(parameter, "bonding/" + parameter.Replace('-', '_'), value);
}
