using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.MachineTests;

namespace Microkernel.EndToEnd.Tests.Diskless;

/// <summary>Hosts of namespaces with one settings file; <c>NetworkBootTests</c> has the same on machines.</summary>
[Expects(Harm.Fencing)]
public sealed class BootTokenTests : LabTest
{
    private const string Stateless = DisklessCluster.Stateless;

    [Fact]
    public async Task Hosts_WithOneSettingsFile_JoinRejoinAndOutlastABlackout()
    {
        Assert.SkipWhen(ClusterPrograms.Missing() is not null, ClusterPrograms.Missing() ?? "");
        await using var lab = await StartLabAsync(DisklessCluster.Topology());
        var cluster = new DisklessCluster(lab);
        await cluster.FormAsync();
        await cluster.ServeAsync(preferred: Stateless);

        await cluster.PowerCycleAsync(times: 2);

        // The first node gets a new disk, which takes its keys too.
        await lab["n1"].RunAsync($"kill -STOP $(cat /run/services/microkerneld.pid); rm -r {DisklessCluster.Data}/*");
        await lab["n1"].KillAsync(Cancellation);
        await cluster.RejoinedAsync("n1", times: 1);
        var status = await cluster.WaitUntilWholeAsync();
        Assert.Equal(1u, status.Nodes.Single(node => node.Name == "n1").Id);

        await cluster.BlackOutAsync();

        // A host that is no longer declared has the token still.
        await cluster.ApplyAsync($"kind: Node\nmetadata: {{ name: {Stateless} }}\nspec: {{ addresses: [10.20.1.44] }}");
        await lab[Stateless].KillAsync(Cancellation);
        var log = new HostService(lab[Stateless], ClusterPrograms.Core).Log;
        await Eventually.TrueAsync(
            () => File.ReadAllText(log).Contains("no Node has 10.20.1.4 in spec.addresses", StringComparison.Ordinal),
            "the host to be refused", 120);
        await lab[Stateless].RunAsync($"test ! -e {DisklessCluster.Data}/pki");
    }
}
