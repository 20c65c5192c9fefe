using Microkernel.Consensus.Hosting;

namespace Consensus.Tests.Hosting;

public sealed class ThreadPoolWatchTests
{
    [Fact]
    public void Probe_OverdueAndThenBack_IsStuckOnlyMeanwhile()
    {
        var probes = new List<Action>();
        var watch = new ThreadPoolWatch(stuckTicks: 3, probes.Add);

        var stuck = Enumerable.Range(0, 7).Select(_ =>
        {
            watch.Tick();
            return watch.IsStuck;
        }).ToList();
        Assert.Single(probes)();

        Assert.Equal([false, false, false, false, false, true, true], stuck);
        Assert.False(watch.IsStuck);
    }
}
