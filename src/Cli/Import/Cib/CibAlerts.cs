using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>alert: a program that is run for events. Each of its recipients becomes an Alert.</summary>
internal static class CibAlerts
{
    private const string PacemakersUser = "hacluster";

    public static void Import(CibScope cib)
    {
        if (cib.IsReplayed)
        {
            cib.Configuration.TakeChildren("alerts").ToList().ForEach(alerts => alerts.TakeWhole());
            return;
        }

        foreach (var alert in cib.In("alerts").Where(e => e.Name == "alert").ToList())
        {
            Import(alert, cib);
        }
    }

    private static void Import(SourceElement alert, CibScope cib)
    {
        var (context, id) = (cib.Context, alert.Take("id") ?? "alert");
        NvPairs.Ignore(alert, "description");
        var path = alert.Take("path") ?? string.Empty;
        var kinds = KindsOf(alert, context);
        var meta = NvPairs.Read(alert, "meta_attributes", context);
        if (kinds is [] || meta.Any(pair => pair.Name == "enabled" && CibValues.Flag(pair.Value) == false))
        {
            alert.TakeWhole();
            context.Say(
                NoCounterpart, alert, kinds is [] ? "it selects no event that scripts are run for" : "it is disabled");
            return;
        }

        var parameters = NvPairs.Read(alert, "instance_attributes", context);
        var recipients = alert.TakeChildren("recipient").ToList();
        var titles = new List<string>();
        foreach (var source in recipients.DefaultIfEmpty(alert))
        {
            var script = new ScriptAlert { Path = path, User = PacemakersUser, Kinds = { kinds ?? [] } };
            var name = recipients.Count > 1 ? source.Find("id")?.Value ?? id : id;
            var draft = context.Add(
                new V1.Object { Alert = new AlertSpec { Script = script } }, cib.Claim("Alert", name), source);
            titles.Add(draft.Object.Title());
            if (source == alert)
            {
                Fill(draft, meta, parameters, context);
                continue;
            }

            NvPairs.Ignore(source, "id", "description");
            script.Recipient = source.Take("value") ?? string.Empty;
            context.Say(Mapped, source, $"{draft.Object.Title()} recipient");
            Fill(
                draft, [.. meta, .. NvPairs.Read(source, "meta_attributes", context)],
                [.. parameters, .. NvPairs.Read(source, "instance_attributes", context)], context);
        }

        context.Say(
            ChangedMeaning, alert,
            $"{string.Join(", ", titles)}: the script runs as {PacemakersUser}, which each host needs; "
                + "for a node or a fencing it runs on the leader, not on every node");
    }

    // Null for all.
    private static List<AlertKind>? KindsOf(SourceElement alert, ImportContext context)
    {
        if (alert.TakeChildren("select").FirstOrDefault() is not { } select)
        {
            return null;
        }

        var kinds = new List<AlertKind>();
        foreach (var one in select.Children)
        {
            one.TakeWhole();
            AlertKind? kind = one.Name switch
            {
                "select_nodes" => AlertKind.Node,
                "select_fencing" => AlertKind.Fencing,
                "select_resources" => AlertKind.Resource,
                _ => null,
            };
            if (kind is null)
            {
                context.Say(
                    NoCounterpart, one,
                    "scripts are run for nodes, fencings and resources, not for changes of attributes");
            }
            else
            {
                kinds.Add(kind.Value);
            }
        }

        return kinds;
    }

    // A recipient's own values come later, and win.
    private static void Fill(
        ObjectDraft draft, IEnumerable<NvPair> meta, IEnumerable<NvPair> parameters, ImportContext context)
    {
        var script = draft.Object.Alert.Script;
        foreach (var pair in meta.Reverse().DistinctBy(pair => pair.Name))
        {
            if (pair.Name == "timeout")
            {
                script.Timeout = CibValues.Duration(pair, context) is { } timeout
                    && timeout.ToTimeSpan() > TimeSpan.Zero ? timeout : null;
            }
            else if (pair.Name == "timestamp-format")
            {
                script.TimestampFormat = pair.Value;
            }
            else if (pair.Name != "enabled")
            {
                context.SayOnce(NoCounterpart, pair.Element, "it is not known");
            }
        }

        V1.Object? secrets = null;
        foreach (var pair in parameters.Reverse().DistinctBy(pair => pair.Name).Reverse())
        {
            if (CibSecrets.Is(pair.Name, pair.Value))
            {
                secrets = CibSecrets.Keep(pair, pair.Name, script.SecretParameters, secrets, draft, context);
            }
            else
            {
                script.Parameters[pair.Name] = pair.Value;
            }
        }
    }
}
