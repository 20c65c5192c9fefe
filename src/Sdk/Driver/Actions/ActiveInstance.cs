
namespace Microkernel.Driver;

/// <summary>
/// Shares the generation of the active instance with the other instances of a driver. The core cannot deactivate one
/// that has stalled, and that one may still have a start in its socket when it continues.
/// </summary>
internal sealed class ActiveInstance(string path, DriverSession session)
{
    /// <summary>Whether another instance was activated after this one.</summary>
    public bool IsReplaced
    {
        get
        {
            try
            {
                return ulong.TryParse(File.ReadAllText(path), out var generation) && generation > session.Generation;
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                return false;
            }
        }
    }

    /// <summary>Records that this instance has been activated.</summary>
    public void Record()
    {
        try
        {
            WholeFile.Write(path, $"{session.Generation}\n");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // A full file system must not keep this instance from stopping resources.
        }
    }
}
