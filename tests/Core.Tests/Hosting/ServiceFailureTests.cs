using Microkernel.Core.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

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
    public async Task Host_IsStopped_NamesNoService()
    {
        using var host = await new HostBuilder().StartAsync(TestContext.Current.CancellationToken);
        var failure = ServiceFailure.WatchAsync(host.Services);

        await host.StopAsync(TestContext.Current.CancellationToken);

        Assert.Null(await failure);
    }

    private static Task<IHost> StartAsync(IHostedService service) => new HostBuilder()
        .ConfigureServices(services => services.AddSingleton(service))
        .StartAsync(TestContext.Current.CancellationToken);

    private sealed class Crashing : BackgroundService
    {
        public TaskCompletionSource Work { get; } = new();

        protected override Task ExecuteAsync(CancellationToken stoppingToken) => Work.Task;
    }
}
