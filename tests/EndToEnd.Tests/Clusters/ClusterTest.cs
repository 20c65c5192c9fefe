using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>Tests that leave the cluster as they found it, and so can share one.</summary>
[CollectionDefinition(nameof(UndisturbedCluster))]
public sealed class UndisturbedCluster : ICollectionFixture<KeptCluster>;

/// <summary>Base of tests on the demonstration: real daemons on three hosts, the imported service running.</summary>
public abstract class ClusterTest : LabTest
{
    /// <summary>Builds the cluster with its service, or skips the test.</summary>
    protected static Task<TestCluster<WebStack>> StartClusterAsync(ClusterStore store = ClusterStore.Embedded) =>
        TestCluster.StartAsync(LabTopology.Demo, new WebStack { Store = store, LeavesFencedHostsOff = true });

    /// <summary>Returns when an event happened; null when it did not.</summary>
    protected static DateTimeOffset? TimeOf(IEnumerable<Event> events, Func<Event, bool> fits) =>
        events.Where(fits).Select(e => (DateTimeOffset?)e.Time.ToDateTimeOffset()).Min();

    /// <summary>Returns whether an event tells of a start on a node.</summary>
    protected static bool IsStartOn(Event happened, string node) =>
        happened.Code == "OperationStarted" && happened.Node == node
        && happened.Facts.TryGetValue("operation", out var operation) && operation == "start";

    /// <summary>Starts the client and waits until the service answers it.</summary>
    protected static Task<HttpProbe> StartClientAsync(Lab lab) => Scenario.StartClientAsync(lab);

    /// <summary>Starts a client so patient that a service that is gone fails it, and a busy machine does not.</summary>
    protected static Task<HttpProbe> StartPatientClientAsync(Lab lab) => Scenario.StartClientAsync(lab, Patience);
}
