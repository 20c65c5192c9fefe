using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>What a new volume is filled with.</summary>
internal interface IImage
{
    string Path { get; }

    /// <summary>Of the disk that it holds, rounded up.</summary>
    long SizeMiB { get; }

    /// <summary>Roughly how much a copy writes.</summary>
    long DataMiB { get; }

    static long InMiB(long bytes) => (bytes + (1 << 20) - 1) >> 20;

    /// <param name="path">Where it is.</param>
    /// <param name="isRaw">Whether a file is known to be raw. Its guest may have written any header into it.</param>
    /// <param name="deadline">Ends the tools.</param>
    /// <exception cref="ResourceActionException">There is none at that path, or it cannot be used.</exception>
    static async Task<IImage> ReadAsync(string path, bool isRaw, CancellationToken deadline) => path switch
    {
        _ when RepositoryPath.Parse(path) is { } stored =>
            await StoredImage.FindAsync(new(stored.Repository), stored, deadline),
        _ when GuestExports.Contains(path) => ExportedImage.Read(path),
        _ when OvaFile.Is(System.IO.Path.GetDirectoryName(path)) => await ArchivedImage.ReadAsync(path, deadline),
        _ => await DiskImage.ReadAsync(path, deadline, isRaw),
    };

    /// <summary>Finds the damage that <see cref="CopyToZeroedAsync"/> would not notice.</summary>
    Task RequireHashAsync(CancellationToken deadline);

    /// <summary>Only a file that somebody has brought needs this.</summary>
    Task RequireBootSectorAsync(CancellationToken deadline) => Task.CompletedTask;

    Task CopyToZeroedAsync(string device, CancellationToken deadline);
}
