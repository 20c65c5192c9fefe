namespace Microkernel.Kernel.Attributes;

internal sealed partial class AttributeWriter
{
    [LoggerMessage(1330, LogLevel.Debug, "{Count} attributes of nodes wait for the store: {Reason}",
        EventName = "AttributesWait")]
    private static partial void LogUnwritten(ILogger logger, int count, string reason);

    [LoggerMessage(1331, LogLevel.Warning,
        "Driver {Driver} may not set the attribute {Name} of {Node}: it belongs to driver {Owner}",
        EventName = "AttributeNotItsOwn")]
    private static partial void LogNotItsOwn(ILogger logger, string driver, string name, string node, string owner);
}
