using Microkernel.Scheduling.Engine;

namespace Microkernel.Scheduling.Internal;

/// <summary>Tells how live migrations go on that have begun.</summary>
internal sealed class MigrationJudge(Cluster cluster)
{
    private readonly List<Sighting> _leaving = [];
    private readonly List<Sighting> _arriving = [];

    /// <summary>Takes a resource that left a node alive and was not stopped there yet.</summary>
    public void Leaving(Sighting sighting) => _leaving.Add(sighting);

    /// <summary>Takes a resource that is just coming to a node.</summary>
    public void Arriving(Sighting sighting) => _arriving.Add(sighting);

    /// <summary>Judges them, once it is known what is active where.</summary>
    public void Judge()
    {
        foreach (var sighting in _leaving)
        {
            Judge(sighting.Resource, sighting.Node, cluster.FindNode(sighting.Seen.MigratedTo!));
        }

        foreach (var sighting in _arriving)
        {
            var (resource, node) = (sighting.Resource, sighting.Node);
            cluster.Pending.Add(new PendingTask(resource, Tasks.MigrateFrom, node));
            if (resource.MigrationTarget != node)
            {
                // Nobody knows any more where it comes from: it is as good as being started.
                resource.Role = resource.Role < ResourceRole.Started ? sighting.Role : resource.Role;
                Activity.Add(resource, node);
            }
        }
    }

    private static void Judge(Resource resource, Node from, Node? to)
    {
        var isThere = to is not null && resource.RunningOn.Contains(to);
        if (isThere && !resource.Failed)
        {
            resource.DanglingMigrations.Add(from);
            return;
        }

        if (!isThere && to is { IsAvailable: true } && resource.Managed && !from.Unclean)
        {
            (resource.MigrationSource, resource.MigrationTarget) = (from, to);
            Activity.Add(resource, from);
            Activity.Add(resource, to);

            // It is there as soon as the other half is done.
            resource.AddScore(to, resource.Settings.Stickiness);
            resource.Trace?.Note(resource.Allowed, "it is just moved there (stickiness)");
            return;
        }

        // It broke off, so that nobody knows what is where: all is stopped, and one started.
        resource.Failure = resource.Failure.Length > 0 ? resource.Failure : "was cut off while it was migrated live";
        Activity.Add(resource, from);
        if (to is { Unclean: true })
        {
            Activity.Add(resource, to);
        }

        if (resource.Managed && !from.Unclean)
        {
            SightingJudge.Recover(resource, from);
        }
    }
}
