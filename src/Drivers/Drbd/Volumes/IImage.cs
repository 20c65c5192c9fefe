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

    /// <exception cref="ResourceActionException">There is none at that path, or it cannot be used.</exception>
    static async Task<IImage> ReadAsync(string path, CancellationToken deadline) =>
        RepositoryPath.Parse(path) is { } stored
            ? await StoredImage.FindAsync(new(stored.Repository), stored, deadline)
            : await DiskImage.ReadAsync(path, deadline);

    /// <summary>Finds the damage that <see cref="CopyToZeroedAsync"/> would not notice.</summary>
    Task RequireHashAsync(CancellationToken deadline);

    Task CopyToZeroedAsync(string device, CancellationToken deadline);
}
