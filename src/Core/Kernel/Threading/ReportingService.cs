namespace Microkernel.Kernel.Threading;

/// <summary>A background service that only reports. Its failure is logged, and never stops the core.</summary>
internal abstract class ReportingService(TimeProvider time, ILogger logger)
    : RetryingService(time, TimeSpan.FromSeconds(5))
{
    protected ILogger Logger => logger;

    protected sealed override void Report(Exception failure) =>
        DetachedTasks.LogFailed(logger, failure, GetType().Name);
}
