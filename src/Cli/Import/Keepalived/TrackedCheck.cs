using Microkernel.Import.Sources;
using Microkernel.Model.Agents;
using Microkernel.V1;

namespace Microkernel.Import.Keepalived;

/// <summary>A tracked script or link: a clone that keeps a node's attribute at 1 while all is well, else 0.</summary>
/// <param name="Attribute">The name of the attribute.</param>
/// <param name="Spec">The clone.</param>
/// <param name="Weight">What a failure costs of the priority; with 0 it rules the node out.</param>
/// <param name="IsReversed">Whether a success counts as the failure.</param>
internal sealed record TrackedCheck(string Attribute, ResourceSpec Spec, int Weight, bool IsReversed)
{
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
        return Weighted(attribute, HostCheck.OfLink(attribute, link), [.. options.Skip(1)]);
    }

    private static TrackedCheck OfScript(SourceElement script, string command, string[]? user, string[] options)
    {
        var attribute = ObjectNamer.Valid($"track-{script.Label}");
        var interval = Math.Max(1, script.Setting("interval").Number() ?? 1);
        var timeout = script.Setting("timeout").Number() is > 0 and var given ? given : interval;
        var spec = HostCheck.OfCommand(attribute, command, interval, timeout, user);
        var own = script.Setting("weight") ?? [];
        return Weighted(attribute, spec, options is ["weight", .. var weight] ? [.. weight, .. own.Skip(1)] : own);
    }

    // Only differences between nodes matter, so a gain for a success is the same as a loss for a failure.
    private static TrackedCheck Weighted(string attribute, ResourceSpec spec, string[] weight) =>
        new(attribute, spec, Math.Abs(weight.Number() ?? 0), weight is [_, "reverse", ..]);
}
