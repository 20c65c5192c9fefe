using Microkernel.Kernel.Resources;

namespace Microkernel.Core.Tests.Resources;

public sealed class ProbeBatchTests
{
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(2);

    private readonly ManualTime _time = new();
    private readonly TaskCompletionSource<string> _slow = new();
    private readonly ProbeBatch _batch;

    public ProbeBatchTests() => _batch = new ProbeBatch(WaitMax, _time);

    [Fact]
    public void Probe_Alone_DoesNotWait() => Assert.True(Quick().IsCompletedSuccessfully);

    [Fact]
    public async Task Probe_BesideAnother_EndsWithItAlsoWhenThatFails()
    {
        var (slow, quick) = (_batch.RunAsync(() => _slow.Task, () => false), Quick());
        Assert.False(quick.IsCompleted);

        _slow.SetException(new IOException());

        Assert.Equal("quick", await quick);
        await Assert.ThrowsAsync<IOException>(() => slow);
    }

    [Fact]
    public async Task Probe_BesideOneThatHangs_EndsAfterTheLongestWait()
    {
        var (slow, quick) = (_batch.RunAsync(() => _slow.Task, () => false), Quick());

        _time.Advance(WaitMax);

        Assert.Equal("quick", await quick);
        Assert.False(slow.IsCompleted);
    }

    private Task<string> Quick() => _batch.RunAsync(() => Task.FromResult("quick"), () => false);
}
