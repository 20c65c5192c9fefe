namespace Microkernel.Kernel.Threading;

/// <summary>
/// A background service that repeats its work until the core stops. An iteration that fails is logged, and the next
/// begins after a delay.
/// </summary>
/// <param name="time">Measures the while.</param>
/// <param name="retryInterval">How long it is.</param>
internal abstract class RetryingService(TimeProvider time, TimeSpan retryInterval) : BackgroundService
{
    protected TimeProvider Time => time;

    /// <summary>One turn: waits for work and does it.</summary>
    protected abstract Task TurnAsync(CancellationToken ct);

    /// <summary>Reports why a turn failed.</summary>
    protected abstract void Report(Exception failure);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await TurnAsync(stoppingToken);
            }
            catch (Exception e) when (!stoppingToken.IsCancellationRequested)
            {
                Report(e);
                await Task.Delay(retryInterval, time, stoppingToken).Ended();
            }
            catch (OperationCanceledException)
            {
                break;
            }
        }
    }
}
