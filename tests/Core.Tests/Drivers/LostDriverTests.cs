using Microkernel.Core.Drivers;

namespace Microkernel.Core.Tests.Drivers;

/// <summary>A driver that has ended is still installed, unless somebody says that it was removed.</summary>
public sealed class LostDriverTests
{
    [Fact]
    public async Task Driver_ThatHasEnded_IsAlsoMissedByTheNextCore()
    {
        await using var bench = await WithEndedDriverAsync();
        using var sockets = new DriverDirectory(bench.Folder, TimeProvider.System);
        await using var state = await State.TestState.StartAsync();
        var next = state.DriversIn(sockets, epoch: 2);

        state.Run(next);

        await Eventually.TrueAsync(() => next.LostAgentClasses.Contains("world"), "the next core misses it");
    }

    [Fact]
    public async Task Driver_MarkedAsRemoved_IsForgottenUntilItIsInstalledAgain()
    {
        await using var bench = await WithEndedDriverAsync();
        var mark = Path.Join(bench.Folder, "world", "removed");

        File.Create(mark).Dispose();

        await Eventually.TrueAsync(() => bench.Host.Drivers.Count == 0, "it is forgotten");
        Assert.Empty(bench.Host.LostAgentClasses);
        await bench.AddAsync("b");
        await Eventually.TrueAsync(() => !File.Exists(mark), "the mark is gone");
    }

    [Fact]
    public async Task Mark_OfADriverThatStillWorks_IsTakenBack()
    {
        await using var bench = await DriverBench.StartAsync();
        await bench.AddAsync("a");
        var mark = Path.Join(bench.Folder, "world", "removed");

        File.Create(mark).Dispose();

        await Eventually.TrueAsync(() => !File.Exists(mark), "the mark is gone");
    }

    private static async Task<DriverBench> WithEndedDriverAsync()
    {
        var bench = await DriverBench.StartAsync();
        await bench.AddAsync("a");
        Assert.Empty(bench.Host.LostAgentClasses);
        await bench.RemoveAsync("a");
        await Eventually.TrueAsync(() => bench.Host.LostAgentClasses.Contains("world"), "it is missed");
        return bench;
    }

    /// <summary>A core and a driver restart together. The dangling link is a socket that goes after the scan.</summary>
    [Fact]
    public async Task Driver_WhosePredecessorEndedBeforeItWasGreeted_Acts()
    {
        await using var bench = await DriverBench.StartAsync();
        Directory.CreateDirectory($"{bench.Folder}/world");
        File.CreateSymbolicLink($"{bench.Folder}/world/old.sock", "gone");
        await Eventually.TrueAsync(
            () => bench.Find("old")?.Reason == "no process listens on its socket", "the first call to fail");

        var successor = await bench.AddAsync("new");

        Assert.Equal(V1.DriverState.Active, successor.State);
    }
}
