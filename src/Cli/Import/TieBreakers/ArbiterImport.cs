using Microkernel.Import.Cib;
using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.TieBreakers;

/// <summary>
/// Makes one fence device of SBD, quorum disks and quorum devices, once all files are read: an arbiter for two nodes,
/// watchdogs for more.
/// </summary>
internal static class ArbiterImport
{
    private const string SomeDisk = "/dev/disk/by-id/AN-EMPTY-SHARED-DISK";
    private const string Watchdogs = "each node needs 'watchdog: /dev/watchdog' in microkerneld.yaml";

    public static void Finish(ImportContext context)
    {
        var sbd = context.Drafts.Where(draft => draft.Object.FenceDevice?.Agent == SbdConfigImporter.Agent).ToList();
        var (found, isPair) = (context.TieBreakers, context.Nodes.Names.Count == 2);
        foreach (var needless in found.Where(one => !isPair && !one.Fences))
        {
            SayOfAll(
                needless.Source, NoCounterpart,
                "a majority of the nodes decides; an arbiter is for a cluster of exactly two", context);
        }

        var sources = sbd.Select(draft => draft.Source)
            .Concat(found.Where(one => isPair || one.Fences).Select(one => one.Source)).ToList();
        if (sources.Count == 0)
        {
            return;
        }

        var spec = new FenceDeviceSpec { Agent = isPair ? BuiltInDevices.Arbiter : BuiltInDevices.Watchdog };
        var toDo = isPair ? $"{Place(spec, sbd, sources[0], context)}; {Watchdogs}" : $"no disk is used; {Watchdogs}";
        Kinds.TryGet("FenceDevice", out var kind);
        var name = sbd.FirstOrDefault()?.Object.Name() ?? context.Names.Claim(kind!, spec.Agent);
        RemoveSbd(sbd, context);
        var device = context.Add(new V1.Object { FenceDevice = spec }, name, sources[0]);
        var outcome = $"FenceDevice/{name}, of the agent {spec.Agent}: {toDo}";
        device.Comment($"To do: {toDo}.");
        sbd.ForEach(draft => context.Say(ChangedMeaning, draft.Source, outcome));
        sources.Skip(sbd.Count).ToList().ForEach(source => SayOfAll(source, ChangedMeaning, outcome, context));
        foreach (var node in context.Nodes.Names)
        {
            AddLastLevel(node, name, sources[0], context);
        }
    }

    /// <summary>A start tag shows its attributes; the name of a section does not.</summary>
    private static void SayOfAll(SourceElement element, ImportSeverity severity, string outcome, ImportContext context)
    {
        context.Say(severity, element, outcome);
        foreach (var attribute in element.Style == SourceStyle.Braces ? element.Attributes : [])
        {
            context.Say(severity, attribute, outcome);
        }

        foreach (var child in element.Children)
        {
            SayOfAll(child, severity, outcome, context);
        }
    }

    /// <summary>Says in the device where the arbiter is; answers what is left to do about that.</summary>
    private static string Place(
        FenceDeviceSpec spec, List<ObjectDraft> sbd, SourceElement source, ImportContext context)
    {
        var found = context.TieBreakers;
        if (found.SelectMany(one => one.Gateways).Distinct().ToList() is [_, ..] gateways)
        {
            spec.Parameters["gateway"] = string.Join(',', gateways);
        }

        var disks = sbd.SelectMany(
            draft => draft.Object.FenceDevice.Parameters.GetValueOrDefault(SbdConfigImporter.Disks)?.Split(',') ?? [])
            .Concat(found.Select(one => one.Disk).OfType<string>()).Distinct().ToList();
        if (disks.Count > 0)
        {
            spec.Parameters["disks"] = string.Join(',', disks.Take(disks.Count < 3 ? 1 : 3));
            return "once the old cluster has stopped, fill the first MiB of each disk with zeros"
                + (disks.Count is 1 or 3 ? string.Empty : $" (an arbiter has one disk or three, not {disks.Count})");
        }

        if (found.Select(one => one.Server).OfType<string>().FirstOrDefault() is not { } server)
        {
            spec.Parameters["disks"] = SomeDisk;
            return "no file names its disk (that of SBD is in /etc/sysconfig/sbd): set the parameter disks, or use a server";
        }

        var secret = SecretDrafts.Add(source, "arbiter", context);
        secret.Secret.Values["key"] = "NOT-YET-KNOWN";
        spec.Parameters["server"] = server.Contains(':', StringComparison.Ordinal) ? $"[{server}]" : server;
        spec.Parameters["fingerprint"] = new string('0', 64);
        spec.SecretParameters["key"] = new SecretReference { Secret = secret.Name(), Key = "key" };
        return $"install microkernel-arbiter on {server}, and set the fingerprint and the key that 'microkernel-arbiter add' prints";
    }

    /// <summary>A level that had SBD beside other devices goes too: these alone were not enough.</summary>
    private static void RemoveSbd(List<ObjectDraft> sbd, ImportContext context)
    {
        var levels = context.Drafts.Where(
            draft => draft.Object.FencingLevel?.Devices.Any(
                step => sbd.Exists(device => device.Object.Name() == step.Device)) == true);
        foreach (var draft in levels.Concat(sbd).ToList())
        {
            context.Retract(draft);
        }
    }

    private static void AddLastLevel(string node, string device, SourceElement source, ImportContext context)
    {
        Kinds.TryGet("FencingLevel", out var kind);
        var level = 1 + context.Drafts.Select(draft => draft.Object.FencingLevel).Where(other => other?.Node == node)
            .Select(other => other.Level).DefaultIfEmpty().Max();
        context.Add(
            new V1.Object
            {
                FencingLevel = new FencingLevelSpec
                {
                    Node = node,
                    Level = level,
                    Devices = { new FencingStep { Device = device } },
                }
            },
            context.Names.Claim(kind!, $"{node}-{device}"), source);
    }
}
