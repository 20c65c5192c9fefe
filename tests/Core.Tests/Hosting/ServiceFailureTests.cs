using Microkernel.Api.StatusReporting;
using Microkernel.Core.Hosting;
using Microkernel.Kernel.Threading;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Microkernel.Core.Tests.Hosting;

public sealed class ServiceFailureTests
{
    [Fact]
    public async Task Service_Throws_StopsTheHostAndIsNamed()
    {
        using var service = new Crashing();
        using var host = await StartAsync(service);

        service.Work.SetException(new InvalidOperationException("planted"));

        Assert.Equal(nameof(Crashing), await ServiceFailure.WatchAsync(host.Services));
    }

    [Fact]
    public async Task Reporting_Throws_IsTriedAgainAndTheStopIsOrderly()
    {
        using var service = new Reporting();
        using var host = await StartAsync(service);
        var failure = ServiceFailure.WatchAsync(host.Services);

        Assert.Same(service.Repeated.Task, await Task.WhenAny(service.Repeated.Task, failure));
        await host.StopAsync(TestContext.Current.CancellationToken);

        Assert.Null(await failure);
    }

    [Fact]
    public void Services_ThatBuildTheStatus_AreAllReportingServices() => Assert.All(
        typeof(StatusFeed).Assembly.GetTypes().Where(type =>
            type.Namespace == typeof(StatusFeed).Namespace && type.IsAssignableTo(typeof(IHostedService))),
        type => Assert.True(type.IsAssignableTo(typeof(ReportingService)), type.Name));

    private static Task<IHost> StartAsync(IHostedService service) => new HostBuilder()
        .ConfigureServices(services => services.AddSingleton(service))
        .StartAsync(TestContext.Current.CancellationToken);

    private sealed class Crashing : BackgroundService
    {
        public TaskCompletionSource Work { get; } = new();

        protected override Task ExecuteAsync(CancellationToken stoppingToken) => Work.Task;
    }

    private sealed class Reporting() : ReportingService(new Impatient(), NullLogger.Instance)
    {
        private int _turns;

        public TaskCompletionSource Repeated { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        protected override Task TurnAsync(CancellationToken ct)
        {
            if (++_turns == 1)
            {
                throw new InvalidOperationException("planted");
            }
            Repeated.SetResult();
            return Task.Delay(Timeout.Infinite, ct);
        }
    }

    private sealed class Impatient : TimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, TimeSpan.Zero, period);
    }
}
