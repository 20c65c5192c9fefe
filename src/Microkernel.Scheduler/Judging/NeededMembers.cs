using Microkernel.Scheduling.Engine;

namespace Microkernel.Scheduling.Internal;

/// <summary>
/// Leaves members of groups alone that a later member needs which is left alone: they keep their places, and the room
/// that they take there.
/// </summary>
internal static class NeededMembers
{
    public static void Leave(Cluster cluster)
    {
        foreach (var top in cluster.Resources)
        {
            if (top.Kind == ResourceKind.Group)
            {
                Leave(top);
            }
            else if (top.IsClone)
            {
                top.Children.ForEach(Leave);
            }
        }
    }

    /// <summary>Tells whether something is under way that changes what a resource is; a probe does not.</summary>
    public static bool IsBusy(Resource member) => member.Cluster.Pending.Exists(p => p.Resource == member && p.Task != Tasks.Monitor);

    private static void Leave(Resource group)
    {
        Resource? alone = null;
        for (var i = group.Children.Count - 1; i >= 0; i--)
        {
            var member = group.Children[i];
            if (!member.IsActive || member.RunningOn.Exists(n => n.Unclean))
            {
                // What does not run takes no room, and fencing asks nobody.
                continue;
            }

            if (!member.Managed)
            {
                alone = member;
            }
            else if (alone is not null && !IsBusy(member))
            {
                Leave(member, alone, "needs it");
            }
        }

        // An instance has one place. Where nothing can start there, its other members start with other instances.
        if (group.Top.IsClone && alone is { RunningOn: [{ IsAvailable: false }, ..] })
        {
            group.Children.FindAll(m => !m.IsActive).ForEach(m => Leave(m, alone, "it must be with"));
        }
    }

    private static void Leave(Resource member, Resource alone, string why) =>
        SightingJudge.Leave(member, new Pin(PinKind.Needed,
            $"{alone.ConfiguredId}, which {why}, is left alone (group {member.Parent!.ConfiguredId})"));
}
