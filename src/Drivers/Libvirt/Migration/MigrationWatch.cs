using System.Collections.Concurrent;
using Microkernel.Driver;
using Microsoft.Extensions.Logging;

namespace Microkernel.Drivers.Libvirt.Migration;

/// <summary>Repeats the recovery from each migration until it is complete, even an earlier driver's.</summary>
internal sealed partial class MigrationWatch(
    MigrationRecords records, MigrationRecovery recovery, TimeProvider time, ILogger logger)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    /// <summary>The last failure of each guest's recovery, so that it is logged once.</summary>
    private readonly ConcurrentDictionary<string, string?> _failures = [];

    /// <summary>Watches for as long as the process lives, whenever this instance of the driver is active.</summary>
    public async Task RunAsync(IDriverSession session)
    {
        session.Deactivated += records.Turns.InterruptAll;
        while (true)
        {
            await Task.Delay(Interval, time);
            if (session.IsActive)
            {
                // A guest whose tools hang must not hold up the others.
                _ = LookAsync();
            }
        }
    }

    /// <summary>Makes one attempt for each guest on which nobody else is working.</summary>
    public async Task LookAsync() => await Task.WhenAll(records.Guests.Select(AttemptAsync));

    private async Task AttemptAsync(string guest)
    {
        string? failure;
        try
        {
            using var turn = recovery.IsDue(guest) ? records.Turns.TryTake(guest) : null;
            if (turn is null)
            {
                return;
            }

            using var limit = CancellationTokenSource.CreateLinkedTokenSource(turn.Interrupted);
            limit.CancelAfter(MigrationRecovery.AttemptTimeout);
            failure = await recovery.TrySettleAsync(guest, MigrationRecovery.Patience, limit.Token);
        }
        catch (OperationCanceledException)
        {
            failure = "the attempt was interrupted, or took too long";
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            failure = e.Message;
        }

        if (failure is not null && failure != _failures.GetValueOrDefault(guest))
        {
            LogUnsettled(logger, guest, failure);
        }

        _failures[guest] = failure;
    }

    [LoggerMessage(1, LogLevel.Warning,
        "The cleanup after a migration of {Guest} is not complete, and will be repeated: {Reason}",
        EventName = "MigrationUnsettled")]
    private static partial void LogUnsettled(ILogger logger, string guest, string reason);
}
