using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Cli.Migration;

/// <summary>What a cut-over keeps in annotations, and how it keeps this cluster from acting. Pure.</summary>
internal static class MigrationMarks
{
    /// <summary>Of the Cluster: the step, and the command that may change it.</summary>
    public const string Step = RivalPacemaker.MigrationStep, Command = "migrate/command";

    /// <summary>Of the Cluster and its fence devices: the time of the last comparison.</summary>
    public const string Probed = "migrate/probed";

    /// <summary>Of the Cluster: stands for Pacemaker's configuration as it was imported.</summary>
    public const string Digest = "migrate/digest";

    /// <summary>Of each object that was imported.</summary>
    public const string Imported = "migrate/imported";

    /// <summary>
    /// Of a Resource that is in maintenance, and of the Cluster whose fencing is off, only until the take-over.
    /// </summary>
    private const string Held = "migrate/held";

    /// <summary>Returns the name of a step.</summary>
    public static string Name(this MigrationStep step) =>
        step == MigrationStep.TakenOver ? RivalPacemaker.TakenOver : step.ToString().ToLowerInvariant();

    /// <summary>Returns the step that the Cluster records.</summary>
    public static MigrationStep StepOf(Object cluster) =>
        Enum.GetValues<MigrationStep>()
            .FirstOrDefault(step => step.Name() == cluster.Metadata.Annotations.GetValueOrDefault(Step));

    /// <summary>Returns the Cluster, which need not be declared.</summary>
    public static Object ClusterOf(IEnumerable<Object> objects) =>
        objects.FirstOrDefault(one => one.Cluster is not null)
            ?? new Object { Metadata = new ObjectMeta { Name = Defaults.ClusterName }, Cluster = new ClusterSpec() };

    /// <summary>
    /// Returns an object as it is while Pacemaker may act. Each resource is in maintenance itself, and so not
    /// monitored: a monitor may act too, as that of pgsql ends synchronous replication.
    /// </summary>
    public static Object Hold(Object declared)
    {
        var held = declared.Clone();
        if (held.Resource is { Maintenance: false } resource)
        {
            (resource.Maintenance, held.Metadata.Annotations[Held]) = (true, "maintenance");
        }

        if (held.Cluster is { } cluster)
        {
            cluster.Maintenance = true;
            if (EffectiveCluster.Of(cluster).FencingEnabled)
            {
                (cluster.FencingEnabled, held.Metadata.Annotations[Held]) = (false, "fencing");
            }
        }

        return held;
    }

    /// <summary>Returns an object as it is once this cluster manages.</summary>
    public static Object Release(Object declared)
    {
        var released = declared.Clone();
        released.Cluster?.Maintenance = false;
        if (released.Metadata.Annotations.Remove(Held))
        {
            released.Resource?.Maintenance = false;
            released.Cluster?.FencingEnabled = true;
        }

        return released;
    }
}
