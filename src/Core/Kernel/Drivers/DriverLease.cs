namespace Microkernel.Kernel.Drivers;

/// <summary>A call to the active instance of a driver: until it is disposed, a swap waits for it.</summary>
internal sealed class DriverLease(DriverConnection driver, Action leave) : IDisposable
{
    public DriverConnection Driver => driver;

    public void Dispose() => leave();
}
