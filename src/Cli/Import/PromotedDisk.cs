using Microkernel.Import.Sources;
using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import;

/// <summary>
/// Replicated disks that stood in a group and were made primary there: they are on both nodes now, and the group is
/// where they are promoted.
/// </summary>
internal static class PromotedDisk
{
    /// <summary>Keeps a group where its disk is promoted, and starts it after the promotion.</summary>
    public static void PutBefore(
        ObjectDraft disk, ObjectDraft group, bool wasLater, SourceElement element, ImportContext context)
    {
        var (name, with) = (group.Object.Name(), disk.Object.Name());
        InfrastructureOrdering.PutPromoted(disk, group, element, context);
        context.Say(
            ChangedMeaning, element, element.Title,
            $"{with} is no member: Group/{name} is where {with} is promoted (a Colocation), and starts after that (an"
                + " Order)" + (wasLater ? "; before, other members started sooner than it" : string.Empty),
            group);
    }
}
