namespace Microkernel.Driver.Tests;

public sealed class NamespaceLockTests
{
    [Fact]
    public void Predecessor_InAnotherNamespace_IsNoticedUntilItLetsGo()
    {
        using var folder = new TestFolder();
        using var stalled = new NamespaceLock(folder.Path, "pid:[1]");
        using var neighbour = new NamespaceLock(folder.Path, "pid:[1]");
        using var successor = new NamespaceLock(folder.Path, "pid:[2]");
        stalled.Take();

        Assert.False(neighbour.IsHeldElsewhere);
        Assert.True(successor.IsHeldElsewhere);
        stalled.Dispose();
        Assert.False(successor.IsHeldElsewhere);
    }
}
