using Microkernel.Driver;

namespace Microkernel.Drivers.Md.Disks;

/// <summary><c>microkernel-driver-md release DISK...</c>: hands legs back to mdadm. It needs no cluster.</summary>
internal static class ReleaseCommand
{
    /// <returns>The exit code.</returns>
    public static int Run(IReadOnlyList<string> disks, TextWriter output, TextWriter error)
    {
        if (disks.Count == 0 || disks.Any(disk => disk.StartsWith('-')))
        {
            error.WriteLine("Usage: microkernel-driver-md release DISK...");
            error.WriteLine("Hands the legs of an array back to mdadm. Stop the array first: mkctl disable RESOURCE");
            return 2;
        }

        try
        {
            foreach (var (disk, block) in disks.Select(disk => (disk, Read(disk))).ToList())
            {
                Superblock.Release(block);
                DirectFile.Write(disk, Superblock.OffsetBytes, block);
                output.WriteLine($"{disk}: released, with {Superblock.Parse(block)!.Events} events");
            }

            output.WriteLine("Legs with fewer events than others are old. A leg that is not here may be newer.");
            return 0;
        }
        catch (IOException e)
        {
            error.WriteLine(e.Message);
            return 1;
        }
    }

    private static byte[] Read(string disk)
    {
        var block = DirectFile.Read(disk, Superblock.OffsetBytes, Superblock.SizeBytes);
        var path = File.ResolveLinkTarget(disk, returnFinalTarget: true)?.FullName ?? disk;
        if (Superblock.Parse(block) is null)
        {
            throw new IOException($"{disk} is no leg: it has no md superblock of the format 1.2; nothing was changed");
        }

        return path.StartsWith("/dev/", StringComparison.Ordinal) && DiskUse.IsHeld(path["/dev/".Length..])
            ? throw new IOException($"{disk} is in use: stop the array or target that has it; nothing was changed")
            : block;
    }
}
