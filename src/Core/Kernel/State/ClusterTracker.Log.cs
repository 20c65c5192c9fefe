namespace Microkernel.Kernel.State;

internal sealed partial class ClusterTracker
{
    [LoggerMessage(
        1200, LogLevel.Warning, "The watch of the store is restarted: {Reason}", EventName = "TrackerRestart")]
    private static partial void LogRestart(ILogger logger, string reason);
}
