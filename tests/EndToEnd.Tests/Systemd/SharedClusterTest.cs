using Microkernel.EndToEnd.Tests.Systemd.Stacks;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>Tests on two hosts with systemd that leave the cluster as they found it.</summary>
[CollectionDefinition(nameof(TwoSystemdHosts))]
public sealed class TwoSystemdHosts : ICollectionFixture<KeptCluster>;

/// <summary>Base of tests that share a cluster. One that fails ends it, and the next gets a new one.</summary>
public abstract class SharedClusterTest(KeptCluster kept, ServiceStack stack, int hosts) : LabTest, IAsyncDisposable
{
    /// <inheritdoc/>
    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return TestContext.Current.TestState?.Result == TestResult.Passed ? default : kept.DisposeAsync();
    }

    /// <summary>Returns the cluster, with every node online.</summary>
    protected async Task<TestCluster<ServiceStack>> TakeClusterAsync()
    {
        var cluster = await kept.GetAsync(() => TestCluster.StartAsync(stack, hosts));
        await cluster.WaitUntilWholeAsync();
        return cluster;
    }
}
