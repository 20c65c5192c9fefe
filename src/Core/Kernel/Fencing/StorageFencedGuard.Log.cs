namespace Microkernel.Kernel.Fencing;

internal sealed partial class StorageFencedGuard
{
    [LoggerMessage(
        1540, LogLevel.Error, "{Resource} does not stop on this node, which was cut from its storage: {Reason}",
        EventName = "CutOffStopFailed")]
    private static partial void LogStopFailed(ILogger logger, string resource, string reason);
}
