using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>Reads the file that describes a guest whose disks are to be imported.</summary>
internal static class GuestDescription
{
    private const int BytesMax = 2 << 20;

    /// <exception cref="ResourceActionException">It is no such file, or its guest is running.</exception>
    public static string Read(string path)
    {
        if (OvaFile.Is(path))
        {
            using var archive = new OvaFile(path);
            return archive.ReadText(".ovf") ?? throw new ResourceActionException($"{path} has no OVF file");
        }

        return new FileInfo(path) switch
        {
            { Exists: false } => throw new ResourceActionException($"there is no file {path}"),
            var file when file.Extension.ToLowerInvariant() is not (".ovf" or ".vmx" or ".conf")
                || file.Length > BytesMax => throw new ResourceActionException($"{path} does not describe a guest"),
            _ when Path.Exists($"{path}.lck") => throw new ResourceActionException(
                $"VMware has the guest open, as {path}.lck shows: shut it down, and copy its files again"),
            _ => File.ReadAllText(path),
        };
    }
}
