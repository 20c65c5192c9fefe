using Google.Protobuf.WellKnownTypes;
using Microkernel.Import.ClusterConf;
using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>Primitives of class stonith: each becomes a FenceDevice.</summary>
internal sealed class CibStonith
{
    private readonly CibScope _cib;
    private readonly ObjectDraft _draft;
    private readonly List<string> _hosts = [];
    private readonly Dictionary<string, TimeSpan> _delays = new(StringComparer.Ordinal);
    private TimeSpan _delayMax;
    private bool _staysOff;
    private V1.Object? _secrets;

    private CibStonith(CibScope cib, ObjectDraft draft)
    {
        _cib = cib;
        _draft = draft;
    }

    private FenceDeviceSpec Spec => _draft.Object.FenceDevice;

    public static void Import(
        SourceElement element, string id, string type, SourceElement? template, CibScope cib)
    {
        var draft = cib.Context.Add(
            new V1.Object { FenceDevice = new FenceDeviceSpec() }, cib.Claim("FenceDevice", id), element);
        cib.Refer(id, draft.Object.Name(), isDevice: true);
        var device = new CibStonith(cib, draft);
        var plugin = device.SetAgent(type, element);
        foreach (var pair in CibPrimitive.Pairs(element, template, "instance_attributes", cib))
        {
            device.ImportParameter(pair, plugin);
        }

        foreach (var (name, value) in plugin?.Fixed ?? new Dictionary<string, string>())
        {
            device.Spec.Parameters[name] = value;
        }

        device.SetRandomDelay();
        var priority = 0;
        foreach (var pair in CibPrimitive.Pairs(element, template, "meta_attributes", cib))
        {
            priority = pair.Name == "priority" ? CibValues.Score(pair.Value) ?? 0 : priority;
            if (pair is { Name: "provides", Value: "unfencing" })
            {
                device.Spec.Unfence = true;
                cib.Context.Say(Mapped, pair.Element, $"{draft.Object.Title()} unfence");
                continue;
            }

            if (pair.Name == "target-role" && pair.Value.Equals("Stopped", StringComparison.OrdinalIgnoreCase))
            {
                cib.Context.Say(
                    ChangedMeaning, pair.Element,
                    $"{draft.Object.Title()} was disabled, but is used here; if it must not be, delete it and its levels");
                continue;
            }

            cib.Context.Say(
                pair.Name is "priority" or "target-role" ? Mapped : NoCounterpart, pair.Element,
                pair.Name == "priority" ? "the order of the FencingLevels"
                    : pair.Name == "target-role" ? "a fence device is always ready"
                    : "it has no effect on a fence device");
        }

        device.ImportOperations(element);
        if (cib.Defaults.FenceTimeout is { } timeout && device.Spec.Timeout is null)
        {
            device.Spec.Timeout = Duration.FromTimeSpan(timeout);
        }

        cib.Context.Say(Mapped, element, $"FenceDevice/{draft.Object.Name()}, {device.Spec.Agent}");
        cib.Devices.Add(new CibStonithDevice(id, draft, device._hosts, priority, element)
        {
            StaysOff = device._staysOff,
            Delays = device._delays,
        });
    }

    private StonithPlugin? SetAgent(string type, SourceElement element)
    {
        var (context, plugin) = (_cib.Context, StonithPlugin.Find(type));
        var agent = plugin?.Agent
            ?? (AgentNames.IsFenceAgent(type) && type.StartsWith("fence_", StringComparison.Ordinal)
                ? type : "fence_legacy");
        if (agent == "fence_legacy" && type != agent)
        {
            Spec.Parameters["plugin"] = type;
        }

        if (context.Options.FenceAgents.TryGetValue(agent, out var substitute)
            || context.Options.FenceAgents.TryGetValue(type, out substitute))
        {
            Spec.Agent = substitute;
            _draft.Comment("spec.agent", $"was {type}");
            context.Say(
                ChangedMeaning, element, element.Title, $"{substitute} replaces {type}, as requested",
                _draft);
            return plugin;
        }

        Spec.Agent = agent;
        if (agent == SbdConfigImporter.Agent)
        {
            // It becomes an arbiter or a watchdog, which is reported then.
            return plugin;
        }

        if (plugin is not null)
        {
            var advice = FenceAgents.AdviceOn(agent);
            _draft.Comment("spec.agent", $"was stonith:{type}");
            context.Say(
                ChangedMeaning, element, element.Title,
                $"{type} is a STONITH plugin of Heartbeat; {agent} replaces it, with different parameter names"
                    + (advice is null ? string.Empty : $", but {advice}"),
                _draft);
        }
        else if (agent == "fence_legacy")
        {
            context.Say(
                ChangedMeaning, element, element.Title,
                $"{type} is a STONITH plugin of Heartbeat (cluster-glue), which fence_legacy runs if it is "
                + $"installed; consider replacing it (--fence-agent {type}=NAME)",
                _draft);
        }
        else if (FenceAgents.AdviceOn(agent) is { } why)
        {
            context.Say(ChangedMeaning, element, element.Title, $"{agent} is kept, but {why}", _draft);
        }

        return plugin;
    }

    private void ImportParameter(NvPair pair, StonithPlugin? plugin)
    {
        var name = plugin is null ? pair.Name : plugin.Names.GetValueOrDefault(pair.Name);
        if (pair.Name.StartsWith("pcmk_", StringComparison.Ordinal)
            || pair.Name is "action" or "option" or "stonith-timeout")
        {
            ImportPacemakers(pair);
        }
        else if (name == "*" || (plugin is null && pair.Name == "hostlist"))
        {
            ImportHosts(pair, pair.Value);
        }
        else if (name is "port" or "plug" && pair.Value == "dynamic")
        {
            _cib.Context.Say(Mapped, pair.Element, "the agent is given the name of each node, or its entry in hostMap");
        }
        else if (name is null)
        {
            _cib.Context.Say(
                NoCounterpart, pair.Element, $"{Spec.Agent} has no such parameter", _draft);
        }
        else if (pair.Name == "interface" && name == "lanplus")
        {
            Set(pair, name, pair.Value == "lanplus" ? "1" : "0");
        }
        else if (name == SbdConfigImporter.Disks && Spec.Agent == SbdConfigImporter.Agent)
        {
            Set(pair, name, SbdConfigImporter.WithCommas(pair.Value));
        }
        else if (pair.Name == "hypervisor_uri")
        {
            Set(pair, name, Uri.TryCreate(pair.Value, UriKind.Absolute, out var uri) ? uri.Host : pair.Value);
        }
        else
        {
            Set(pair, name, pair.Value);
        }
    }

    private void Set(NvPair pair, string name, string value)
    {
        if (!CibSecrets.Is(name, value))
        {
            Spec.Parameters[name] = value;
            _cib.Context.Say(Mapped, pair.Element, $"{_draft.Object.Title()} parameter {name}");
            return;
        }

        _secrets = CibSecrets.Keep(pair, name, Spec.SecretParameters, _secrets, _draft, _cib.Context);
    }

    private void ImportHosts(NvPair pair, string text)
    {
        if (text.Equals("AUTO", StringComparison.OrdinalIgnoreCase))
        {
            _cib.Context.Say(
                ChangedMeaning, pair.Element,
                "Pacemaker asked the device which nodes it knows, but here it is in the levels of all nodes: set "
                + "each node's outlet name in hostMap, and delete the levels of nodes that it cannot fence",
                _draft);
            return;
        }

        // vCenter's list has the machines' names behind the nodes'.
        foreach (var word in text.Split([' ', ',', ';'], StringSplitOptions.RemoveEmptyEntries))
        {
            var parts = word.Split('=', 2);
            if (!_cib.IsMember(parts[0]))
            {
                _hosts.Add(parts[0]);
                continue;
            }

            var node = _cib.Context.Nodes.Mention(parts[0], pair.Element).Object.Name();
            _hosts.Add(node);
            if (parts.Length == 2 || node != parts[0])
            {
                Spec.HostMap[node] = parts[^1];
            }
        }

        _cib.Context.Say(Mapped, pair.Element, $"FencingLevels of {string.Join(", ", _hosts.Where(_cib.IsMember))}");
    }

    private void ImportPacemakers(NvPair pair)
    {
        var context = _cib.Context;
        switch (pair.Name)
        {
            case "pcmk_host_list":
                ImportHosts(pair, pair.Value);
                break;
            case "pcmk_host_map":
                ImportMap(pair);
                break;
            case "pcmk_delay_base" when CibValues.Time(pair.Value) is { } delay:
                Spec.Delay = delay > TimeSpan.Zero ? Duration.FromTimeSpan(delay) : null;
                context.Say(Mapped, pair.Element, $"{_draft.Object.Title()} delay");
                break;
            case "pcmk_delay_base":
                ImportDelays(pair);
                break;
            case "pcmk_delay_max" when CibValues.Time(pair.Value) is { } most:
                _delayMax = most;
                context.Say(Mapped, pair.Element, $"{_draft.Object.Title()} randomDelay");
                break;
            case "pcmk_reboot_action" or "action" or "option" when pair.Value is "off" or "reboot":
                _staysOff |= pair.Value == "off";
                context.Say(
                    Mapped, pair.Element,
                    pair.Value == "off" ? "the FencingLevels leave the node off" : "FencingLevels powerOn");
                break;
            case "pcmk_reboot_timeout" or "pcmk_off_timeout" or "stonith-timeout"
                when CibValues.Time(pair.Value) is { Ticks: > 0 } timeout:
                // One timeout bounds switching off and on here, so the longest counts.
                Spec.Timeout = Spec.Timeout?.ToTimeSpan() > timeout ? Spec.Timeout : Duration.FromTimeSpan(timeout);
                context.Say(Mapped, pair.Element, $"{_draft.Object.Title()} timeout, unless another one is longer");
                break;
            case "pcmk_host_check" or "pcmk_host_argument":
                context.Say(
                    pair.Value is "static-list" or "none" or "port" or "plug" ? Mapped : ChangedMeaning, pair.Element,
                    "the FencingLevels say which nodes a device fences", _draft);
                break;
            default:
                context.Say(
                    ChangedMeaning, pair.Element,
                    pair.Name.EndsWith("_action", StringComparison.Ordinal) || pair.Name is "action" or "option"
                        ? "fencing always powers the node off and verifies that, before any power is restored"
                        : "how the agent is called has no settings here", _draft);
                break;
        }
    }

    // Pacemaker keeps the sum of both below the maximum.
    private void SetRandomDelay()
    {
        var random = _delayMax - Spec.Delay.ToTimeSpanOrNull().GetValueOrDefault();
        if (random > TimeSpan.Zero)
        {
            Spec.RandomDelay = Duration.FromTimeSpan(random);
        }
    }

    // "node1:0s;node2:5s"
    private void ImportDelays(NvPair pair)
    {
        var entries = Entries(pair).ToList();
        if (entries.Count == 0 || entries.Exists(e => e is null || CibValues.Time(e.Value.Value) is null))
        {
            CibValues.Wrong(pair, "a time, or NODE:TIME with semicolons between", _cib.Context);
            return;
        }

        foreach (var (node, value) in entries.OfType<(string Node, string Value)>())
        {
            _delays[node] = CibValues.Time(value)!.Value;
        }

        _cib.Context.Say(Mapped, pair.Element, $"FencingLevels delay of {string.Join(", ", _delays.Keys)}");
    }

    private IEnumerable<(string Node, string Value)?> Entries(NvPair pair) =>
        pair.Value.Split([';', ' ', '\t'], StringSplitOptions.RemoveEmptyEntries).Select(
            entry => entry.Split([':', '='], 2) is [{ Length: > 0 } host, var value]
                ? (_cib.IsMember(host) ? _cib.Context.Nodes.Mention(host, pair.Element).Object.Name() : host, value)
                : ((string, string)?)null);

    // "node1:1;node2:2,3"
    private void ImportMap(NvPair pair)
    {
        foreach (var entry in Entries(pair))
        {
            if (entry is not (var node, var port))
            {
                CibValues.Wrong(pair, "NODE:PORT with semicolons between", _cib.Context);
                return;
            }

            if (_cib.IsMember(node))
            {
                Spec.HostMap[node] = port;
            }

            if (!_hosts.Contains(node))
            {
                _hosts.Add(node);
            }
        }

        _cib.Context.Say(Mapped, pair.Element, $"{_draft.Object.Title()} hostMap");
    }

    private void ImportOperations(SourceElement element)
    {
        foreach (var operations in element.TakeChildren("operations").ToList())
        {
            foreach (var op in operations.TakeChildren("op").ToList())
            {
                var interval = op.Find("interval")?.Value;
                var isMonitor = op.Find("name")?.Value == "monitor";
                op.TakeWhole();
                if (isMonitor && interval is not null && CibValues.Time(interval) is { Ticks: > 0 } every)
                {
                    Spec.MonitorInterval = Duration.FromTimeSpan(every);
                    _cib.Context.Say(Mapped, op, $"{_draft.Object.Title()} monitorInterval");
                }
                else
                {
                    _cib.Context.Say(
                        isMonitor ? Mapped : NoCounterpart, op,
                        isMonitor ? "every fence device is checked periodically"
                            : "a fence device is not started or stopped");
                }
            }

            NvPairs.Ignore(operations, "id");
        }
    }
}
