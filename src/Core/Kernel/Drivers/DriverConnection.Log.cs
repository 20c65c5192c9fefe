using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Kernel.Drivers;

internal sealed partial class DriverConnection
{
    [LoggerMessage(1000, LogLevel.Information, "Driver {Name} {Version} (instance {Instance}, pid {Pid}) greeted",
        EventName = "DriverGreeted")]
    private static partial void LogGreeted(ILogger logger, string name, string version, string instance, long pid);

    [LoggerMessage(1001, LogLevel.Information, "Driver {Name} at {SocketPath} is {State}: {Reason}",
        EventName = "DriverStateChanged")]
    private static partial void LogStateChanged(
        ILogger logger, string name, string socketPath, DriverState state, string reason);

    [LoggerMessage(1008, LogLevel.Information, "Driver {Name} is idle: nothing needs it", EventName = "DriverIdle")]
    private static partial void LogIdle(ILogger logger, string name);

    [LoggerMessage(1009, LogLevel.Debug, "Driver {Name} keeps running: {Reason}", EventName = "DriverNotIdle")]
    private static partial void LogNotIdle(ILogger logger, string name, string reason);
}
