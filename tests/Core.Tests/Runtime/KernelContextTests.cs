using Grpc.Core;
using Microkernel.Kernel.Threading;
using Microsoft.Extensions.Logging;

namespace Microkernel.Core.Tests.Runtime;

public sealed class KernelContextTests
{
    private readonly ManualTime _time = new();
    private readonly ErrorLog _log = new();
    private readonly InternalErrors _errors;
    private readonly KernelContext _context;

    public KernelContextTests()
    {
        _errors = new InternalErrors(_time, _log);
        _context = new KernelContext(new SynchronizationContext(), _errors, _time);
    }

    [Fact]
    public async Task Turns_FromManyThreads_NeverOverlap()
    {
        var count = 0;

        await Parallel.ForAsync(0, 2000, async (_, _) => await _context.InvokeAsync(async () =>
        {
            await Task.Yield();
            var read = count;
            Thread.SpinWait(100);
            count = read + 1;
        }));

        Assert.Equal(2000, count);
    }

    [Fact]
    public async Task OffloadedWork_Blocks_OtherTurnsRunAndItReturnsToTheContext()
    {
        using var released = new ManualResetEventSlim();
        var blocked = _context.InvokeAsync(async () =>
        {
            await _context.OffloadAsync(() => released.Wait(TestContext.Current.CancellationToken));
            return _context.IsCurrent;
        });

        await _context.InvokeAsync(released.Set);

        Assert.True(await blocked);
        Assert.False(_context.IsCurrent);
    }

    [Fact]
    public async Task Turn_Throws_IsLoggedAndShownForAWhileAndTheNextRuns()
    {
        var planted = new InvalidOperationException("planted");

        _context.Post(() => throw planted);

        Assert.Equal(1, await _context.InvokeAsync(() => _errors.Count));
        Assert.Equal([planted], _log.Errors);
        Assert.Single(_errors.Recent);
        _time.Advance(InternalErrors.ShownFor);
        Assert.Empty(_errors.Recent);
    }

    [Fact]
    public void ChildTask_Fails_IsAnErrorUnlessSomethingIsUnavailable()
    {
        _context.Spawn(Task.FromException(new RpcException(new Status(StatusCode.Unavailable, "no leader"))));
        Assert.Empty(_errors.Recent);

        _context.Spawn(Task.FromException(new InvalidOperationException()));
        Assert.Equal([nameof(KernelContextTests)], _errors.Recent);
    }

    [Fact]
    public async Task LongTurn_IsMeasured()
    {
        _context.Post(() => _time.Advance(TimeSpan.FromSeconds(3)));

        Assert.Equal(TimeSpan.FromSeconds(3), await _context.InvokeAsync(() => _context.LongestTurn));
    }

    private sealed class ErrorLog : ILogger<InternalErrors>
    {
        public List<Exception?> Errors { get; } = [];

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel == LogLevel.Error;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter) => Errors.Add(exception);
    }
}
