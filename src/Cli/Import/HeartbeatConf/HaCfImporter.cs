using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.HeartbeatConf;

/// <summary>Imports ha.cf of Heartbeat: nodes, times, and the networks that it was heard on.</summary>
internal static class HaCfImporter
{
    private const string OwnTiming = "the leader is elected by Raft, and logs go to the journal";
    private const int BeatsMin = 3;

    private static readonly TimeSpan DeadTimeDefault = TimeSpan.FromSeconds(30);

    // The most that heartbeatInterval takes.
    private static readonly TimeSpan IntervalMax = TimeSpan.FromSeconds(10);

    private static readonly Dictionary<string, string> Losses = new()
    {
        ["warntime"] = "late heartbeats are seen in the metrics",
        ["serial"] = "heartbeats go only over networks: declare a second Ring",
        ["baud"] = "heartbeats go only over networks",
        ["watchdog"] = "a watchdog is a setting of the daemon",
        ["ping"] = "ocf:pacemaker:ping watches an address, and a Location with a rule on pingd says what follows",
        ["ping_group"] = "ocf:pacemaker:ping watches addresses, and a Location with a rule on pingd says what follows",
        ["respawn"] = "run the programs that Heartbeat started as systemd units or Resources",
        ["apiauth"] = "who may ask the cluster is decided by certificates and their roles",
        ["hopfudge"] = "it has no such networks",
    };

    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file) =>
        WordLineReader.Read(content, file.Name);

    public static void Import(IReadOnlyList<SourceElement> roots, ImportContext context)
    {
        var draft = context.Cluster(roots[0]);
        foreach (var attribute in roots.SelectMany(r => r.Attributes).Where(a => a.Name == "node"))
        {
            foreach (var name in attribute.Value.Split([' ', '\t', ','], StringSplitOptions.RemoveEmptyEntries))
            {
                context.Say(Mapped, attribute, context.Nodes.Declare(name, attribute.Owner).Object.Title());
            }
        }

        foreach (var attribute in roots.SelectMany(r => r.Attributes).Where(a => !a.IsHandled).ToList())
        {
            Import(attribute, draft, context);
        }

        AgreeOnTimes(draft);
        HeartbeatNetworks.Import(roots, context);
    }

    // A node is lost here after three heartbeats at the least; Heartbeat took any two times.
    private static void AgreeOnTimes(ObjectDraft draft)
    {
        var spec = draft.Object.Cluster;
        if (spec.HeartbeatInterval is not null && spec.HeartbeatTimeout is null)
        {
            spec.HeartbeatTimeout = Duration.FromTimeSpan(DeadTimeDefault);
            draft.Comment("spec.heartbeatTimeout", "Heartbeat's default");
        }
        else if (spec.HeartbeatTimeout is null)
        {
            spec.GracePeriod = Duration.FromTimeSpan(DeadTimeDefault);
            draft.Comment("spec.gracePeriod", "Heartbeat's default deadtime");
        }

        var times = EffectiveCluster.Of(spec);
        var longest = TimeSpan.FromMilliseconds(Math.Floor(times.HeartbeatTimeout.TotalMilliseconds / BeatsMin));
        if (times.HeartbeatInterval > longest || times.HeartbeatInterval > IntervalMax)
        {
            spec.HeartbeatInterval = Duration.FromTimeSpan(longest < IntervalMax ? longest : IntervalMax);
            draft.Comment("spec.heartbeatInterval", "the longest that the timeout allows");
        }
    }

    private static void Import(SourceAttribute attribute, ObjectDraft draft, ImportContext context)
    {
        var spec = draft.Object.Cluster;
        switch (attribute.Name)
        {
            case "keepalive":
                Set(attribute, t => spec.HeartbeatInterval = t, "heartbeatInterval", draft, context);
                break;
            case "deadtime":
                Set(attribute, t => spec.HeartbeatTimeout = t, "heartbeatTimeout", draft, context);
                break;
            case "initdead":
                Set(attribute, t => spec.PostJoinDelay = t, "postJoinDelay", draft, context);
                break;
            case "auto_failback" or "nice_failback":
                // nice_failback on is auto_failback off.
                var goesBack = (attribute.Value is "on" or "legacy" or "yes") == (attribute.Name == "auto_failback");
                spec.Stickiness = goesBack ? 0 : Scores.Infinity;
                context.Say(
                    Mapped, attribute,
                    $"{draft.Object.Title()} stickiness: what moved {(goesBack ? "goes back" : "stays")} when its node returns");
                break;
            case "stonith" or "stonith_host":
                context.Say(
                    NoCounterpart, attribute,
                        $"declare a FenceDevice and FencingLevels for it; without them an operator confirms"
                        + " that a lost node is off");
                break;
            case "ucast" or "bcast" or "mcast" or "udpport":
                break;
            case "crm" or "pacemaker" when attribute.Value is not ("off" or "no" or "false"):
                context.Say(Mapped, attribute, "resources are those of the CIB");
                break;
            default:
                context.Say(
                    Losses.ContainsKey(attribute.Name) ? NoCounterpart : Mapped, attribute,
                    Losses.GetValueOrDefault(attribute.Name, OwnTiming));
                break;
        }
    }

    private static void Set(
        SourceAttribute attribute, Action<Duration> set, string field, ObjectDraft draft, ImportContext context)
    {
        if (Cib.CibValues.Time(attribute.Value) is not { Ticks: > 0 } time)
        {
            context.Say(LeftOut, attribute, "expected a time, such as 10 or 500ms");
            return;
        }

        set(Duration.FromTimeSpan(time));
        draft.Comment(
            $"spec.{field}", string.Create(CultureInfo.InvariantCulture, $"was {attribute.Name} {attribute.Value}"));
        context.Say(Mapped, attribute, $"{draft.Object.Title()} {field} {DurationText.Format(time)}");
    }
}
