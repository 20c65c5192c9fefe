namespace Microkernel.Kernel.Resources;

internal sealed partial class GrantRenewer
{
    [LoggerMessage(
        1520, LogLevel.Warning, "The cluster did not grant that this node keeps running resources: {Reason}",
        EventName = "NotGranted")]
    private static partial void LogNotGranted(ILogger logger, string reason);
}
