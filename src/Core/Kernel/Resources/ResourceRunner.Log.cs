using Microkernel.Node.V1;

namespace Microkernel.Kernel.Resources;

internal sealed partial class ResourceRunner
{
    [LoggerMessage(1310, LogLevel.Information, "{Order} {Resource}: {Reason}", EventName = "OperationStarted")]
    private static partial void LogExecute(ILogger logger, Order order, string resource, string reason);

    [LoggerMessage(1312, LogLevel.Warning, "{Resource} could not be demoted before its stop: {Reason}",
        EventName = "NotDemoted")]
    private static partial void LogNotDemoted(ILogger logger, string resource, string reason);
}
