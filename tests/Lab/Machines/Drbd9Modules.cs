namespace Microkernel.EndToEnd.Machines;

/// <summary>The kernel modules of DRBD 9, which Debian does not have. Whoever runs the tests supplies them.</summary>
public static class Drbd9Modules
{
    /// <summary>Variable that names a folder with the modules, built for the machines' kernel.</summary>
    public const string Variable = "MICROKERNEL_LAB_DRBD9";

    private static readonly string Folder = Environment.GetEnvironmentVariable(Variable) ?? "";

    /// <summary>Gets whether the machines load them instead of the kernel's DRBD 8.4.</summary>
    public static bool AreGiven => Folder.Length > 0;

    /// <summary>Copies them to a machine's folder, if they are given.</summary>
    internal static void CopyTo(string home)
    {
        foreach (var module in AreGiven ? Directory.GetFiles(Folder, "*.ko") : [])
        {
            var target = Directory.CreateDirectory(Path.Combine(home, "drbd9"));
            File.Copy(module, Path.Combine(target.FullName, Path.GetFileName(module)), overwrite: true);
        }
    }
}
