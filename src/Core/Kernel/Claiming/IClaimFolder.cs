namespace Microkernel.Kernel.Claiming;

/// <summary>Holds the <see cref="HostClaims"/> while no core runs, as one file for each instance.</summary>
internal interface IClaimFolder
{
    Dictionary<string, byte[]> ReadAll();

    /// <summary>Replaces a file atomically; null deletes it.</summary>
    void Write(string instance, byte[]? content);
}
