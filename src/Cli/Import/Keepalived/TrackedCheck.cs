using Google.Protobuf.WellKnownTypes;
using Microkernel.Import.Sources;
using Microkernel.V1;

namespace Microkernel.Import.Keepalived;

/// <summary>A tracked script or link: a clone that keeps a node's attribute at 1 while all is well, else 0.</summary>
/// <param name="Attribute">The name of the attribute.</param>
/// <param name="Spec">The clone.</param>
/// <param name="Weight">What a failure costs of the priority; with 0 it rules the node out.</param>
/// <param name="IsReversed">Whether a success counts as the failure.</param>
internal sealed record TrackedCheck(string Attribute, ResourceSpec Spec, int Weight, bool IsReversed)
{
    // Added to the script's own timeout, so that a script that hangs is a failed check and no failed monitor.
    private const int MonitorMarginSeconds = 20;
    private const int LinkIntervalSeconds = 2;

    /// <summary>Reads what an instance or a sync group tracks.</summary>
    public static IEnumerable<TrackedCheck> Read(SourceElement block, List<SourceElement> files, ImportContext context)
    {
        foreach (var entry in block.Entries("track_interface"))
        {
            yield return OfLink(entry.Name, entry.Arguments());
        }

        foreach (var entry in block.Entries("track_script"))
        {
            var script = files.OrderBy(file => file.File != block.File).SelectMany(file => file.Children)
                .FirstOrDefault(one => one.Name == "vrrp_script" && one.Label == entry.Name);
            if (script?.Setting("script") is not [_, ..] command)
            {
                context.Say(ImportSeverity.LeftOut, entry, "no vrrp_script of this name has a script that is read");
                continue;
            }

            var user = script.Setting("user") ?? files.SelectMany(file => file.TakeChildren("global_defs"))
                .Select(global => global.Setting("script_user")).FirstOrDefault();
            context.Say(
                ImportSeverity.ChangedMeaning, script,
                $"a clone runs it on each node, by a shell and as {user?.FirstOrDefault() ?? "root"}");
            yield return OfScript(script, string.Join(' ', command), user, entry.Arguments());
        }
    }

    public static TrackedCheck OfLink(string link, string[] options)
    {
        var attribute = ObjectNamer.Valid($"link-{link}");
        var spec = Monitored("ocf:heartbeat:ethmonitor", LinkIntervalSeconds, 0);
        spec.Parameters["interface"] = link;
        spec.Parameters["name"] = attribute;
        spec.Parameters["link_status_only"] = "true";
        spec.Parameters["repeat_count"] = "1";
        return Weighted(attribute, spec, [.. options.Skip(1)]);
    }

    private static TrackedCheck OfScript(SourceElement script, string command, string[]? user, string[] options)
    {
        var attribute = ObjectNamer.Valid($"track-{script.Label}");
        var interval = Math.Max(1, script.Setting("interval").Number() ?? 1);
        var timeout = script.Setting("timeout").Number() is > 0 and var given ? given : interval;
        var asUser = user switch
        {
            [var name] => $"runuser -u {Quoted(name)} -- ",
            [var name, var group, ..] => $"runuser -u {Quoted(name)} -g {Quoted(group)} -- ",
            _ => string.Empty,
        };

        // The agent runs its hook only beside a process.
        var spec = Monitored("ocf:heartbeat:anything", interval, timeout);
        spec.Parameters["binfile"] = "/bin/sleep";
        spec.Parameters["cmdline_options"] = "infinity";

        // On no command line, where a script with pgrep -f would find itself.
        spec.Parameters["monitor_hook"] = $"printf %s {Quoted(command)} | {asUser}timeout -k 1 {timeout} sh;"
            + $" attrd_updater -n {attribute} -v $(($? == 0))";
        var own = script.Setting("weight") ?? [];
        return Weighted(attribute, spec, options is ["weight", .. var weight] ? [.. weight, .. own.Skip(1)] : own);
    }

    // Only differences between nodes matter, so a gain for a success is the same as a loss for a failure.
    private static TrackedCheck Weighted(string attribute, ResourceSpec spec, string[] weight) =>
        new(attribute, spec, Math.Abs(weight.Number() ?? 0), weight is [_, "reverse", ..]);

    private static string Quoted(string text) => $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    private static ResourceSpec Monitored(string agent, int intervalSeconds, int timeoutSeconds)
    {
        var spec = new ResourceSpec { Agent = agent, Clone_ = new CloneSpec() };
        spec.Operations.Add(new OperationSpec
        {
            Operation = Operation.Monitor,
            Interval = new Duration { Seconds = intervalSeconds },
            Timeout = new Duration { Seconds = timeoutSeconds + MonitorMarginSeconds },
        });
        return spec;
    }
}
