using Microkernel.Model;

namespace Microkernel.Import;

/// <summary>Points to md:array where an md array is used: no source tells whose disks its legs are.</summary>
internal static class SoftwareRaid
{
    private const string Advice =
        "this is on an md array. If its legs are the hosts' own disks, mdadm may start it from an old one after a second "
        + "failure: declare it with `mkctl create storage`, which takes the array over (operator-guide/storage-appliance.md)";

    public static void PointToDriver(ImportContext context)
    {
        foreach (var draft in context.Drafts.Where(draft => draft.Object.Resource is { } spec
            && (spec.Agent is "ocf:heartbeat:Raid1" or "ocf:heartbeat:mdraid"
                || spec.Parameters.Values.Any(value => value.StartsWith("/dev/md", StringComparison.Ordinal)))))
        {
            context.Say(ImportSeverity.ChangedMeaning, draft.Source, draft.Object.Title(), Advice);
        }
    }
}
