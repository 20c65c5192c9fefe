namespace Microkernel.Kernel.Fencing;

internal sealed partial class TwoNodeTakeover
{
    [LoggerMessage(1520, LogLevel.Warning, "Not taken over from {Node}: {Reason}; tried again after {Wait}",
        EventName = "TakeoverFailed")]
    private static partial void LogFailed(ILogger logger, string node, string reason, TimeSpan wait);

    [LoggerMessage(
        1521, LogLevel.Information, "Both voters have met: this node can take over when the other is verified off",
        EventName = "TakeoverReady")]
    private static partial void LogReady(ILogger logger);
}
