using System.Runtime.CompilerServices;

namespace Microkernel.Kernel.Threading;

/// <summary>Work that nobody waits for.</summary>
internal static partial class DetachedTasks
{
    /// <summary>Lets a task run by itself. If it fails, the exception is logged instead of being lost.</summary>
    public static void Detach(
        this Task task, ILogger logger, [CallerArgumentExpression(nameof(task))] string name = "") =>
        task.ContinueWith(
            failed => LogFailed(logger, failed.Exception!.GetBaseException(), name),
            CancellationToken.None,
            TaskContinuationOptions.OnlyOnFaulted | TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default);

    [LoggerMessage(2400, LogLevel.Error, "Internal error in {Task}", EventName = "TaskFailed")]
    public static partial void LogFailed(ILogger logger, Exception exception, string task);
}
