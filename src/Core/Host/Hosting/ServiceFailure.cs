using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Core.Hosting;

/// <summary>
/// Tells a crash from an orderly stop. The generic host stops without an error when a background service throws, and a
/// service manager restarts only a core that exits with one.
/// </summary>
internal static class ServiceFailure
{
    /// <summary>Waits until a host begins to stop; returns the service that made it, or null for none.</summary>
    public static Task<string?> WatchAsync(IServiceProvider services)
    {
        var failed = new TaskCompletionSource<string?>(TaskCreationOptions.RunContinuationsAsynchronously);
        services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.Register(() => failed.SetResult(
            services.GetServices<IHostedService>().OfType<BackgroundService>()
                .FirstOrDefault(service => service.ExecuteTask is { IsFaulted: true } or { IsCanceled: true })
                ?.GetType().Name));
        return failed.Task;
    }
}
