using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.DrbdConf;

/// <summary>Ties resources to the disks that no cluster manager promoted, as DRBD 9 does that on opening.</summary>
internal static class AutoPromotion
{
    public static void TieUsers(ImportContext context)
    {
        var uses = DiskUsers.Find(context.Drafts.Select(draft => draft.Object)).ToList();
        foreach (var disk in context.Disks.Values.Where(disk => disk.IsNew))
        {
            var isBelowLockManager = context.LockManager is not null && disk.Clone.Promotable is { Max: 2 };
            if (isBelowLockManager)
            {
                continue;
            }

            var users = uses.Where(use => use.Disks is [var only] && only.Name() == disk.Name)
                .Select(use => GroupOrSelf(use.User, context)).Distinct().ToList();
            foreach (var user in users)
            {
                InfrastructureOrdering.PutPromoted(disk.Draft, user, disk.Draft.Source, context);
                context.Say(
                    ChangedMeaning, user.Source, user.Object.Title(),
                    $"it uses the disk of {disk.Title}, so it runs where that is promoted (a Colocation), and starts"
                        + " after that (an Order)",
                    user);
            }

            if (users.Count == 0)
            {
                context.Say(
                    ChangedMeaning, disk.Draft.Source, disk.Title,
                    "no resource is tied to it; whatever lies on it needs a Colocation with its promoted role, and an"
                        + " Order");
            }
        }
    }

    private static ObjectDraft GroupOrSelf(V1.Object resource, ImportContext context) =>
        context.Drafts.FirstOrDefault(draft => draft.Object.Group?.Members.Contains(resource.Name()) ?? false)
        ?? context.Drafts.First(draft => ReferenceEquals(draft.Object, resource));
}
