using Microkernel.Model.Agents;
using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>What a fence agent switches when it is given certain parameters: an outlet, a machine, a key.</summary>
/// <param name="Parameter">The parameter that selects it.</param>
/// <param name="Value">That parameter's value; of a secret, where it is kept.</param>
/// <param name="Identity">Equal for two targets that are the same thing.</param>
public sealed record FenceTarget(string Parameter, string Value, string Identity)
{
    /// <summary>Gets the spellings of the parameter with which an agent reports an unknown target as off.</summary>
    public static IReadOnlyList<string> MissingAsOff { get; } = ["missing_as_off", "missing-as-off"];

    private const string Plug = "plug", Port = "port", Address = "ip", OldAddress = "ipaddr";

    // What tells two hosts behind one controller's address apart.
    private static readonly string[] BehindAddress = ["ipport", "udpport", "target", "systems_uri", "redfish_uri"];

    // Parts of the names of parameters that say how a target is switched, not which.
    private static readonly string[] Manners =
        ["delay", "timeout", "wait", "retry", "verbose", "debug", "quiet", "passw", "action", "option", "method"];

    // Parts of the names of parameters that say how an agent logs in.
    private static readonly string[] Logins =
        ["user", "login", "community", "ssl", "tls", "identity_file", "snmp_", "auth", "token", "secret", "_key"];

    /// <summary>Gets what stays of <see cref="Identity"/> when the login to the device is corrected.</summary>
    public string Outlet => string.Join('\n', Identity.Split('\n')
        .Where(line => line.Split('=', 2) is not [var name, _] || !Logins.Any(name.Contains)));

    /// <summary>Gets the host that a STONITH plugin is declared for; null where it says none.</summary>
    public string? Host { get; init; }

    /// <summary>
    /// Returns the plain parameters that a step gives its device's agent for a node. The step overrides the host map,
    /// and that the device, also where they use different names for one parameter.
    /// </summary>
    public static Dictionary<string, string> Parameters(FenceDeviceSpec device, FencingStep step, string node)
    {
        var values = new Dictionary<string, string>(device.Parameters, StringComparer.Ordinal);
        if (device.HostMap.TryGetValue(node, out var port))
        {
            Override(Port, port);
        }

        foreach (var (name, value) in step.Parameters.OrderBy(pair => pair.Key, StringComparer.Ordinal))
        {
            Override(name, value);
        }

        return values;

        void Override(string name, string value)
        {
            values[name] = value;
            var alias =
                name switch { Plug => Port, Port => Plug, Address => OldAddress, OldAddress => Address, _ => name };
            if (values.ContainsKey(alias))
            {
                values[alias] = value;
            }
        }
    }

    /// <summary>
    /// Returns the target that a device has by its own parameters; null when it is told one for each node.
    /// </summary>
    public static FenceTarget? FixedBy(FenceDeviceSpec device, AgentTraitsTable agents) =>
        Of(device, new FencingStep(), string.Empty, agents);

    /// <summary>Returns what a step switches for a node; null when the parameters do not show it.</summary>
    public static FenceTarget? Of(FenceDeviceSpec device, FencingStep step, string node, AgentTraitsTable agents)
    {
        var values = Parameters(device, step, node);
        foreach (var (name, secret) in device.SecretParameters.Concat(step.SecretParameters))
        {
            values[name] = $"Secret/{secret.Secret} {secret.Key}";
        }

        var wrapped = agents.OfFenceAgent(device.Agent).PluginParameter;
        var isPlugin = wrapped.Length > 0 || device.Agent.StartsWith("external/", StringComparison.Ordinal);
        var agent = wrapped.Length > 0 ? values.GetValueOrDefault(wrapped, string.Empty) : device.Agent;
        var traits = agents.OfFenceAgent(agent);
        if (traits.TargetParameter.Length > 0 && Given(values, traits.TargetParameter) is { } selector)
        {
            var target = Selected(agent, selector, values);
            return target with { Host = isPlugin ? values.GetValueOrDefault("hostname") : null };
        }

        if (isPlugin || traits.HasNoTarget || BuiltInDevices.Has(agent))
        {
            return null;
        }

        if (traits.TargetIsAddress && !ParameterConditions.AnyHolds(traits.TargetIsPlugIf, values))
        {
            return Controller(values, node);
        }

        // Of two names for one parameter an agent takes the later line; without any the driver names the node.
        values[Plug] = values.GetValueOrDefault(Given(values, Port, Plug) ?? string.Empty, node);
        return values[Plug].Length > 0 ? Selected(agent, Given(values, Port) ?? Plug, values) : null;
    }

    /// <summary>Tells whether the target has a node's name, with or without a domain.</summary>
    public bool IsNamedAs(string node) => IsSameHost(Host ?? Value, node);

    /// <summary>Tells whether two names are those of one host: case and a missing domain do not matter.</summary>
    public static bool IsSameHost(string one, string other) =>
        $"{one}.".StartsWith($"{other}.", StringComparison.OrdinalIgnoreCase)
        || $"{other}.".StartsWith($"{one}.", StringComparison.OrdinalIgnoreCase);

    /// <summary>Writes it as <c>port=east</c>.</summary>
    public override string ToString() => $"{Parameter}={Value}";

    private static FenceTarget Selected(string agent, string selector, Dictionary<string, string> values)
    {
        var place = values.Where(pair => pair.Key is not (Plug or Port) && !Manners.Any(pair.Key.Contains))
            .Select(pair => $"{(pair.Key == OldAddress ? Address : pair.Key)}={pair.Value}")
            .Order(StringComparer.Ordinal);
        return new FenceTarget(selector, values[selector], string.Join('\n', [agent, values[selector], .. place]));
    }

    private static FenceTarget? Controller(Dictionary<string, string> values, string node)
    {
        var isByPlug = values.GetValueOrDefault("port_as_ip")?.ToUpperInvariant() is "1" or "YES" or "ON" or "TRUE";
        var selector = isByPlug ? Given(values, Port, Plug) : Given(values, OldAddress, Address);
        var address = selector is not null ? values[selector] : isByPlug ? node : string.Empty;
        return address.Length == 0 ? null : new FenceTarget(
            selector ?? Plug, address,
            string.Join('\n', BehindAddress.Select(values.GetValueOrDefault).Prepend(address.ToUpperInvariant())));
    }

    private static string? Given(Dictionary<string, string> values, params string[] names) =>
        Array.Find(names, name => !string.IsNullOrEmpty(values.GetValueOrDefault(name)));
}
