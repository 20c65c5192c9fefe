namespace Microkernel.Driver;

/// <summary>
/// What a host shows of one resource without asking its agent. It must outlast the driver, and end with the boot.
/// </summary>
public interface IFootprint
{
    /// <summary>What <see cref="StopEvidence"/> has noted.</summary>
    RunHistory History { get; set; }

    /// <summary>Whether something that is already known to be the resource's is there. It must be cheap.</summary>
    bool IsPresent();

    /// <summary>Searches the host, and remembers what it finds. Names one find for people, or returns null.</summary>
    /// <exception cref="TimeoutException">The host cannot be searched in time.</exception>
    Task<string?> FindAsync();

    /// <summary>Forgets the run, with its history.</summary>
    void Forget();
}
