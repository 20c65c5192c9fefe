namespace Microkernel.Core.Machine;

/// <summary>A file in /proc, which not every kernel has.</summary>
internal static class KernelFile
{
    /// <summary>Returns its text; null where it cannot be read.</summary>
    public static string? Read(string folder, string name)
    {
        try
        {
            return File.ReadAllText(Path.Combine(folder, name));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            // With psi=0 the file of pressures is there and cannot be read.
            return null;
        }
    }
}
