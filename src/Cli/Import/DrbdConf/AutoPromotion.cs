using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.DrbdConf;

/// <summary>Ties resources to the disks that no cluster manager promoted, as DRBD 9 does that on opening.</summary>
internal static class AutoPromotion
{
    public static void TieUsers(ImportContext context)
    {
        var uses = DiskUsers.Find(context.Drafts.Select(draft => draft.Object), context.Layers).ToList();
        var disks = context.Disks.Values.Where(disk => disk.IsNew && !IsBelowLockManager(disk, context)).ToList();
        var tied = new HashSet<ObjectDraft>();
        foreach (var disk in disks)
        {
            var users = uses.Where(use => use.Disks is [var only] && only.Name() == disk.Name)
                .Select(use => GroupOrSelf(use.User, context)).Distinct().ToList();
            tied.UnionWith(users);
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

        if (disks.Count > 0)
        {
            ReportUntied(tied, context);
        }
    }

    private static bool IsBelowLockManager(NativeResource disk, ImportContext context) =>
        context.LockManager is not null && disk.Clone.Promotable is { Max: 2 };

    private static void ReportUntied(HashSet<ObjectDraft> tied, ImportContext context)
    {
        var mayLieOnDisks = context.Drafts.Where(draft => BootOrdering.OnDisks.Contains(draft.Object.Resource?.Agent));
        foreach (var user in mayLieOnDisks.Where(draft => !tied.Contains(GroupOrSelf(draft.Object, context))))
        {
            var remedy = context.Layers.MissingFor(user.Object.Resource) is { } file
                ? $"import {file} too, which may tell"
                : "add a Colocation with the promoted role, and an Order";
            context.Say(
                ChangedMeaning, user.Source, user.Object.Title(),
                $"nothing ties it to a DRBD disk; if it lies on one, {remedy}", user);
        }
    }

    private static ObjectDraft GroupOrSelf(V1.Object resource, ImportContext context) =>
        context.Drafts.FirstOrDefault(draft => draft.Object.Group?.Members.Contains(resource.Name()) ?? false)
        ?? context.Drafts.First(draft => ReferenceEquals(draft.Object, resource));
}
