namespace Microkernel.Drivers.Dlm.Kernel;

/// <summary>Where the kernel asks for POSIX locks on shared file systems.</summary>
internal interface ILockDevice
{
    /// <summary>Reads the next request, which the kernel gives out once; false when there is none.</summary>
    bool TryRead(Span<byte> request);

    /// <summary>
    /// Answers a request. Unless that one waits for a lock, the kernel gives the answer to the oldest request that was
    /// read, no matter who made it. It drops an answer that nobody waits for.
    /// </summary>
    void Write(ReadOnlySpan<byte> answer);
}
