namespace Microkernel.Kernel.Transitions.Notifications;

internal sealed partial class CloneNotifier
{
    [LoggerMessage(1720, LogLevel.Warning, "{Resource} on {Node} was not notified of a {Operation}: {Reason}",
        EventName = "NotNotified")]
    private static partial void LogNotTold(
        ILogger logger, string resource, string node, string operation, string reason);
}
