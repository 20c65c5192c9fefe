using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Tests;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests;

/// <summary>Base of tests on virtual machines: skips them with the reason where this machine can run none.</summary>
public abstract class MachineTest
{
    /// <summary>Time for what takes some seconds on an idle machine.</summary>
    protected static readonly TimeSpan Patience = TimeSpan.FromMinutes(4);

    /// <summary>Gets what cancels the running test.</summary>
    protected static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Returns two machines, n1 and n2, on a ring and a service network, with the same disks.</summary>
    protected static LabTopology Pair(params IReadOnlyList<DiskSpec> disks) => new(
        [new(LabTopology.FirstRing, "10.20.1"), new(LabTopology.Service, "10.1.4")],
        [
            new("n1", 1, [LabTopology.FirstRing, LabTopology.Service]) { Machine = new MachineSpec(disks) },
            new("n2", 2, [LabTopology.FirstRing, LabTopology.Service]) { Machine = new MachineSpec(disks) },
        ]);

    /// <summary>Returns the same with a third voter, which takes no virtual machine.</summary>
    protected static LabTopology PairAndWitness(params IReadOnlyList<DiskSpec> disks)
    {
        var pair = Pair(disks);
        HostSpec witness = new(CoreConfiguration.Witness, 3, [LabTopology.FirstRing, LabTopology.Service]);
        return pair with { Hosts = [.. pair.Hosts, witness] };
    }

    /// <summary>Builds a lab and switches all of it on, or skips the test.</summary>
    protected static async Task<Lab> StartLabAsync(LabTopology topology)
    {
        var lab = await TestLab.StartAsync(topology);
        try
        {
            await lab.TurnOnAsync(Cancellation);
            return lab;
        }
        catch
        {
            await lab.DisposeAsync();
            throw;
        }
    }

    /// <summary>Waits until a condition holds.</summary>
    /// <exception cref="TimeoutException">It did not come to hold; the message tells what was expected.</exception>
    protected static Task EventuallyAsync(Func<Task<bool>> holds, string expected) =>
        Eventually.TrueAsync(holds, expected, (int)Patience.TotalSeconds);
}
