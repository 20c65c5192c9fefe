namespace Microkernel.Kernel.Resources;

internal sealed partial class MonitorRunner
{
    [LoggerMessage(1311, LogLevel.Warning, "Monitor of {Resource} was not answered: {Reason}",
        EventName = "MonitorUnanswered")]
    private static partial void LogMonitorUnanswered(ILogger logger, string resource, string reason);
}
