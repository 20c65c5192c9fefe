using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.MachineTests;

namespace Microkernel.EndToEnd.Tests.Diskless;

/// <summary>Hosts of namespaces with one settings file; <c>NetworkBootTests</c> has the same on machines.</summary>
[Expects(Harm.Fencing)]
public sealed class BootTokenTests : LabTest
{
    private const string Stateless = DisklessStack.Stateless;

    [Fact]
    public async Task Hosts_WithOneSettingsFile_JoinRejoinAndOutlastABlackout()
    {
        await using var lab = await StartLabAsync(DisklessStack.Topology());
        var cluster = await TestCluster.StartAsync(lab, new DisklessStack());
        await cluster.Stack.ServeAsync(preferred: Stateless);

        await cluster.Stack.PowerCycleAsync(times: 2);

        // The first node gets a new disk, which takes its keys too.
        await lab["n1"].RunAsync($"kill -STOP $(cat /run/services/microkerneld.pid); rm -r {DisklessStack.Data}/*");
        await lab["n1"].KillAsync(Cancellation);
        await cluster.Stack.RejoinedAsync("n1", times: 1);
        var status = await cluster.Stack.WaitUntilWholeAsync();
        Assert.Equal(1u, status.Nodes.Single(node => node.Name == "n1").Id);

        await cluster.Stack.BlackOutAsync();

        // A host that is no longer declared has the token still.
        await cluster.Admin.ApplyAsync(
            $"kind: Node\nmetadata: {{ name: {Stateless} }}\nspec: {{ addresses: [10.20.1.44] }}");
        await lab[Stateless].KillAsync(Cancellation);
        var log = new HostService(lab[Stateless], ClusterPrograms.Core).Log;
        await Eventually.TrueAsync(
            () => File.ReadAllText(log).Contains("no Node has 10.20.1.4 in spec.addresses", StringComparison.Ordinal),
            "the host to be refused", 120);
        await lab[Stateless].RunAsync($"test ! -e {DisklessStack.Data}/pki");
    }
}
