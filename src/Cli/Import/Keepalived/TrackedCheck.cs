using Microkernel.Import.Sources;
using Microkernel.Model.Agents;
using Microkernel.V1;

namespace Microkernel.Import.Keepalived;

/// <summary>A tracked script or link: a clone that keeps a node's attribute at 1 while all is well, else 0.</summary>
/// <param name="Name">The name of the clone and of the attribute.</param>
/// <param name="Spec">The clone.</param>
/// <param name="Weight">A gain for a success, or a loss for a failure; with 0 a failure rules the node out.</param>
internal sealed record TrackedCheck(string Name, ResourceSpec Spec, int Weight)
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
            if (script?.Setting("script") is not [var command, .. var ignored])
            {
                context.Say(ImportSeverity.LeftOut, entry, "no vrrp_script of this name has a script that is read");
                continue;
            }

            if (ignored.Length > 0)
            {
                context.Say(
                    ImportSeverity.LeftOut, script,
                    "its arguments are ignored, as keepalived does; put the whole command into one pair of quotes");
            }

            var user = KeepalivedCommands.UserOf(script.Setting("user"), files);
            context.Say(
                ImportSeverity.ChangedMeaning, script,
                $"a clone runs it on each node, as {user ?? "root"}. Only its exit code counts: a script that stops"
                    + " keepalived must fail instead. Try it on each host first: if it cannot be run, it fails here,"
                    + " while keepalived ignored it");
            yield return OfScript(
                script, KeepalivedCommands.ForShell(command, script, context), user, entry.Arguments());
        }
    }

    public static TrackedCheck OfLink(string link, string[] options) =>
        Weighted($"link-{link}", HostCheck.OfLink(link), [.. options.Skip(1)]);

    private static TrackedCheck OfScript(SourceElement script, string command, string? user, string[] options)
    {
        var interval = Math.Max(1, script.Setting("interval").Number() ?? 1);
        var timeout = script.Setting("timeout").Number() is > 0 and var given ? given : interval;
        var spec = HostCheck.OfCommand(command, interval, timeout);
        if (user is not null)
        {
            spec.Parameters["user"] = user;
        }

        var own = script.Setting("weight") ?? [];
        var weight = options is ["weight", .. var tracked] ? [.. tracked, .. own.Skip(1)] : own;

        // keepalived counts the script's own results, and the agent counts the inverted ones.
        Count("rise", IsReversed(weight) ? "fall" : "rise");
        Count("fall", IsReversed(weight) ? "rise" : "fall");
        return Weighted($"track-{script.Label}", spec, weight);

        void Count(string keyword, string parameter)
        {
            if (script.Setting(keyword).Number() is > 1 and var runs)
            {
                spec.Parameters[parameter] = $"{runs}";
            }
        }
    }

    private static bool IsReversed(string[] weight) => weight is [_, "reverse", ..];

    private static TrackedCheck Weighted(string name, ResourceSpec spec, string[] weight)
    {
        if (IsReversed(weight))
        {
            spec.Parameters["invert"] = "true";
            name += "-reversed";
        }

        return new(ObjectNamer.Valid(name), spec, weight.Number() ?? 0);
    }
}
