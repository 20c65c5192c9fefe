using Microkernel.Drivers.Drbd.Pools;

namespace Microkernel.Drivers.Drbd.Tests;

public sealed class LvmReportsTests
{
    private readonly LvmReports _reports = new();

    [Fact]
    public async Task Report_RunsOutsideOfTheActionThatAsksForIt()
    {
        var action = new AsyncLocal<string> { Value = "monitor" };

        Assert.Null(await ReadAsync("fast", _ => Task.FromResult<string?>(action.Value), Timeout.InfiniteTimeSpan));
    }

    [Fact]
    public async Task Report_ThatHangs_IsCancelledAndHoldsBackOnlyThoseOfItsPool()
    {
        var (given, hanging) = (new TaskCompletionSource<CancellationToken>(), new TaskCompletionSource<string?>());

        await Assert.ThrowsAsync<TimeoutException>(() => ReadAsync("fast", Hang, TimeSpan.Zero));

        Assert.True((await given.Task).IsCancellationRequested);
        await Assert.ThrowsAsync<TimeoutException>(() => ReadAsync("fast", Answer, Timeout.InfiniteTimeSpan));
        Assert.Equal("answer", await ReadAsync("slow", Answer, Timeout.InfiniteTimeSpan));

        static Task<string?> Answer(CancellationToken ended) => Task.FromResult<string?>("answer");

        Task<string?> Hang(CancellationToken ended)
        {
            given.SetResult(ended);
            return hanging.Task;
        }
    }

    private Task<string?> ReadAsync(string pool, Func<CancellationToken, Task<string?>> read, TimeSpan patience) =>
        _reports.ReadAsync(pool, read, patience, TestContext.Current.CancellationToken);
}
