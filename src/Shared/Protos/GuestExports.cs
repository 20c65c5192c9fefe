namespace Microkernel.Driver;

/// <summary>
/// How a guest's driver offers its disks, as they were at one moment, to the driver that fills new volumes. For each
/// disk there is a file with its length in bytes, a blank, and the name by which qemu-img reads it as a raw disk.
/// </summary>
public static class GuestExports
{
    /// <summary>Only root can write there.</summary>
    public const string Folder = "/run/microkernel/exports";

    /// <summary>Returns the file for one volume of an export, which a new volume takes as its image.</summary>
    public static string PathOf(string export, string volume) => $"{Folder}/{export}/{volume}";

    /// <summary>Whether a path is such a file.</summary>
    public static bool Contains(string path) =>
        Path.GetDirectoryName(Path.GetDirectoryName(Path.GetFullPath(path))) == Folder;
}
