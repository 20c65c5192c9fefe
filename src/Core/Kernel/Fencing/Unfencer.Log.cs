namespace Microkernel.Kernel.Fencing;

internal sealed partial class Unfencer
{
    [LoggerMessage(1530, LogLevel.Information, "{Device} has unfenced {Node}", EventName = "LetIn")]
    private static partial void LogLetIn(ILogger logger, string device, string node);

    [LoggerMessage(1531, LogLevel.Error, "{Device} could not unfence {Node}: {Reason}", EventName = "NotLetIn")]
    private static partial void LogNotLetIn(ILogger logger, string device, string node, string reason);
}
