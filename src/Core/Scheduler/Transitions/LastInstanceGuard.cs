using Microkernel.Scheduling.State;

namespace Microkernel.Scheduling.Transitions;

/// <summary>
/// Keeps the last instance of a clone running until another one runs, while an unmanaged or blocked resource needs the
/// clone.
/// </summary>
internal static class LastInstanceGuard
{
    /// <summary>
    /// If no instance keeps running, makes the stop of the last one wait for the start of a replacement. Returns false
    /// if no replacement starts.
    /// </summary>
    public static bool Arrange(ClusterState state, InstanceChange change)
    {
        var running = change.Instance.Running;
        if (running.IsEmpty || running.Meets(change.Kept(false)))
        {
            return true;
        }

        var others = change.Copies.FindAll(copy => copy.Started is not null && copy.Node != running.First);
        var replacement = others.MinBy(copy => (RankOf(state, change.Instance.Resource, copy.Node), copy.Node));
        if (replacement is null)
        {
            return false;
        }

        change.On(running.First).Stopped!.Await(replacement.Started, DependencyStrength.Replacement);
        return true;
    }

    /// <summary>
    /// Returns how many group members have yet to start on a node. Each may need the last instance to stop first.
    /// </summary>
    public static int RankOf(ClusterState state, Resource resource, int node) =>
        resource.Declared.TopLevel.Members.Reverse()
            .TakeWhile(member => !state[member].Instances[0].Active.Has(node)).Count();
}
