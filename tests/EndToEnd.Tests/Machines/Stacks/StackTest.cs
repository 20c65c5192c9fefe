using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Tests;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>
/// Base of tests in which something writes while the stack below it loses a host. It notes in
/// <c>/run/host/log/acknowledged</c>, line by line, what it was told to be written.
/// </summary>
public abstract class StackTest : MachineTest
{
    /// <summary>A machine outside of the cluster.</summary>
    protected const string Writer = "writer";

    private static readonly HostSpec[] Nobody = [];

    /// <summary>Lines by which writing counts as going on.</summary>
    private const int Some = 20;

    /// <summary>
    /// Builds two machines or three with a disk named DATA, and a witness beside them; or skips the test.
    /// </summary>
    protected static async Task<Lab> BuildPairAsync(
        bool withWriter = false, bool withXen = false, bool withThird = false, int diskMiB = 64)
    {
        var pair = PairAndWitness(new DiskSpec("DATA", diskMiB));
        var hosts = pair.Hosts.Select(h => h.Machine is null
            ? h
            : h with { Machine = h.Machine with { HasXen = withXen } });
        HostSpec writer = new(Writer, 10, [LabTopology.Service]) { Machine = new MachineSpec() };
        return await TestLab.StartAsync(pair with
        {
            Hosts = [.. hosts, .. withThird ? [pair.Host("n1") with { Name = "n3", Number = 4 }] : Nobody, .. withWriter
                ? [writer]
                : Nobody],
        });
    }

    /// <summary>Returns how many lines a host was told to be written.</summary>
    protected static int Acknowledged(Host host) => NumberedBlocks.Acknowledged(host);

    /// <summary>Waits until a host has been told of more lines.</summary>
    protected static Task WritesOnAsync(Host host, int lines = Some)
    {
        var before = Acknowledged(host);
        return EventuallyAsync(() => Task.FromResult(Acknowledged(host) >= before + lines), $"{host.Name} writes on");
    }
}
