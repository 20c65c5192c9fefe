namespace Microkernel.Released.Tests;

/// <summary>
/// Finds what is kept of each released version: a folder beside this file, named after its commit.
/// </summary>
internal static class ReleasedVersion
{
    public const string Latest = "0729c8b6";

    /// <summary>Gets the versions whose names are listed, because their programs must keep working.</summary>
    public static IEnumerable<string> All =>
        Directory.EnumerateFiles(Data, "commands.txt", SearchOption.AllDirectories)
            .Select(file => Path.GetFileName(Path.GetDirectoryName(file))!).Order(StringComparer.Ordinal);

    private static string Data => Path.Combine(Repository.Root, "tests", "Released");

    /// <summary>Returns the path of a file of a version.</summary>
    public static string PathOf(string version, string file) => Path.Combine(Data, version, file);
}
