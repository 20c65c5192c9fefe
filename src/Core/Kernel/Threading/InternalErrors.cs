using System.Collections.Concurrent;
using Grpc.Core;
using Microkernel.Consensus;
using Microkernel.Store;

namespace Microkernel.Kernel.Threading;

/// <summary>The core's one policy for exceptions that end a controller's pass or a task. Thread-safe.</summary>
internal sealed partial class InternalErrors(TimeProvider time, ILogger<InternalErrors> logger)
{
    /// <summary>How long the status shows an error that does not recur.</summary>
    public static readonly TimeSpan ShownFor = TimeSpan.FromMinutes(5);

    private readonly ConcurrentDictionary<string, (long Count, long LastAt)> _errors = new();

    public event Action<Exception>? Reported;

    public long Count => _errors.Sum(pair => pair.Value.Count);

    /// <summary>The sources of the errors that the status shows.</summary>
    public IEnumerable<string> Recent => _errors.Where(pair => time.GetElapsedTime(pair.Value.LastAt) < ShownFor)
        .Select(pair => pair.Key).Order(StringComparer.Ordinal);

    /// <summary>Whether the store, a driver or another core is unavailable, which is no error of this core.</summary>
    public static bool IsExpected(Exception failure) =>
        failure is RpcException or StoreException or ProposalException or OperationCanceledException;

    /// <summary>Logs an exception. An unexpected one is also counted, and shown in the status.</summary>
    public void Report(string source, Exception failure)
    {
        if (IsExpected(failure))
        {
            var reason = failure is RpcException { Status.Detail: { Length: > 0 } detail } ? detail : failure.Message;
            LogInterrupted(logger, source, reason);
            return;
        }

        LogFailed(logger, failure, source);
        var now = time.GetTimestamp();
        _errors.AddOrUpdate(source, (1, now), (_, before) => (before.Count + 1, now));
        Reported?.Invoke(failure);
    }

    /// <summary>Logs an unexpected exception that has a problem of its own in the status.</summary>
    public void Log(string source, Exception failure) => LogFailed(logger, failure, source);

    [LoggerMessage(2400, LogLevel.Error, "Internal error in {Task}", EventName = "TaskFailed")]
    private static partial void LogFailed(ILogger logger, Exception exception, string task);

    [LoggerMessage(2401, LogLevel.Information, "{Task} was interrupted: {Reason}", EventName = "TaskInterrupted")]
    private static partial void LogInterrupted(ILogger logger, string task, string reason);
}
