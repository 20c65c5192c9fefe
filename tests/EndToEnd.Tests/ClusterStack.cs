using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd;

/// <summary>What a test adds to a <see cref="TestCluster"/>. This base adds nothing. The steps run in order.</summary>
public class ClusterStack
{
    public virtual ClusterOptions Options => new();

    public Cluster Cluster { get; internal set; } = null!;

    public Lab Lab => Cluster.Lab;

    protected static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Puts the programs onto the hosts.</summary>
    public virtual Task InstallAsync()
    {
        Cluster.InstallServices();
        return Task.CompletedTask;
    }

    /// <summary>Overridden only by tests of another way to form a cluster.</summary>
    public virtual Task FormAsync() => Cluster.FormAsync();

    /// <summary>Declares fencing and services, and waits until they work.</summary>
    public virtual Task StartAsync() => Task.CompletedTask;

    /// <summary>Ends its clients.</summary>
    public virtual Task EndAsync() => Task.CompletedTask;
}
