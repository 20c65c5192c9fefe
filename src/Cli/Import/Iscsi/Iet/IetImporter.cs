using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Iscsi.Iet;

/// <summary>
/// Imports ietd.conf(5) of the iSCSI Enterprise Target (IET) with its access lists: each target becomes a Resource.
/// </summary>
internal static class IetImporter
{
    public const string FileName = "ietd.conf";

    public static void Import(IReadOnlyList<SourceElement> roots, ImportContext context)
    {
        if (context.Options.ResourceAgents.Keys.FirstOrDefault(IetService.Is) is { } replaced)
        {
            foreach (var root in roots)
            {
                root.TakeWhole();
                context.Say(
                    LeftOut, root.File, 0, 0, string.Empty,
                    $"--resource-agent replaces {replaced}, so this file is not imported: its disks would be exported twice");
            }

            return;
        }

        var isList = roots.ToLookup(root => IetAccess.FileNames.Contains(root.Name));
        var access = new IetAccess([.. isList[true]], context);
        List<IetTarget> targets =
        [
            .. InUse(isList[false], context).SelectMany(root => root.TakeChildren("Target"))
                .GroupBy(target => target.Label, StringComparer.OrdinalIgnoreCase)
                .Select(copies => IetTarget.Read([.. copies], access, context)).OfType<IetTarget>(),
        ];
        access.ReportRest();
        if (targets.Count > 0)
        {
            IetService.Replace(targets, new IetParameters(NeedsTgt(targets, context), context), context);
        }
    }

    /// <summary>Says why a setting has no counterpart; null where it is not known.</summary>
    public static string? LossOf(string section, string setting) => setting switch
    {
        "IncomingUser" or "OutgoingUser" =>
            "before the first Target it guards discovery, which needs no password here: turn off the discovery"
            + " authentication of the initiators",
        "iSNSServer" or "iSNSAccessControl" => "no iSNS server lists the targets, or decides who may log in",
        _ when !IetReader.IsKnown(setting) => null,
        _ when section != "Target" => "it stands before the first Target, so IET ignored it too",
        "Alias" => "IET ignored it too",
        "MaxSessions" => "the number of sessions is not limited; the parameter initiators says who may log in",
        _ => "the defaults of the new target apply; a parameter option.NAME sets a key of the iSCSI protocol",
    };

    // Beside ietd.conf there are often retired copies of it.
    private static IEnumerable<SourceElement> InUse(IEnumerable<SourceElement> roots, ImportContext context)
    {
        foreach (var ofHost in roots.GroupBy(root => root.File.Host))
        {
            var main = ofHost.FirstOrDefault(root => root.Name == FileName);
            foreach (var root in ofHost)
            {
                if (main is null || root.Name == FileName)
                {
                    yield return root;
                    continue;
                }

                root.TakeWhole();
                context.Say(LeftOut, root.File, 0, 0, string.Empty, $"IET reads {main.File.ShortName}, not this file");
            }
        }
    }

    // The choice is one for all targets, because LIO and tgt cannot share a port. Only LIO can keep LUN 0.
    private static bool NeedsTgt(List<IetTarget> targets, ImportContext context)
    {
        var devices = targets.SelectMany(target => target.Luns).Where(lun => lun.IsDevice).ToLookup(lun => lun.Path);
        var needed = false;
        foreach (var target in targets)
        {
            var isShared = target.Luns.Exists(lun => devices[lun.Path].Count() > 1);
            if ((target.WhyNotLio() ?? (isShared ? "exports the same device as another LUN" : null)) is { } why)
            {
                needed = true;
                context.Say(
                    ChangedMeaning, target.Source, target.Source.Title,
                    $"it {why}, which the kernel's target (LIO) cannot, so tgt exports all targets: install tgt and"
                        + " enable its daemon on each node. To keep LUN 0, change this in the files and import again");
            }
        }

        return needed;
    }
}
