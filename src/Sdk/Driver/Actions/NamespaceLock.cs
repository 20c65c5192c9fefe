namespace Microkernel.Driver;

/// <summary>
/// Shows an instance of a driver that one in another PID namespace still acts, which it can neither see nor kill. The
/// acting instance locks a file that is named after its namespace, and the kernel unlocks that when it ends.
/// </summary>
/// <param name="folder">A folder that all instances share.</param>
/// <param name="own">What tells this namespace from the others.</param>
internal sealed class NamespaceLock(string folder, string own) : IDisposable
{
    private const string Suffix = ".namespace";

    private readonly Lock _probing = new();
    private FileStream? _held;

    /// <summary>Whether an instance in another namespace has not let go.</summary>
    public bool IsHeldElsewhere => Directory.GetFiles(folder, $"*{Suffix}").Except([OwnPath]).Any(IsLocked);

    private string OwnPath => Path.Combine(folder, own + Suffix);

    /// <summary>The lock is shared, since a predecessor that was killed may hang in the kernel with it.</summary>
    public void Take() => _held ??= new FileStream(OwnPath, FileMode.OpenOrCreate, FileAccess.Read, FileShare.Read);

    public void Dispose() => Interlocked.Exchange(ref _held, null)?.Dispose();

    private bool IsLocked(string path)
    {
        // Two probes at once would take each other for the rival.
        using var turn = _probing.EnterScope();
        try
        {
            File.Open(path, FileMode.Open, FileAccess.Read, FileShare.None).Dispose();
            return false;
        }
        catch (IOException e)
        {
            return e is not FileNotFoundException;
        }
    }
}
