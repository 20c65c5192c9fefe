using Microkernel.Backups;
using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>A raw disk in a repository of backups.</summary>
internal sealed class StoredImage(Repository repository, RepositoryPath path, Snapshot snapshot) : IImage
{
    public string Path => $"{path}";

    public long SizeMiB => IImage.InMiB(snapshot.Bytes);

    public long DataMiB => SizeMiB;

    /// <exception cref="ResourceActionException">No complete backup has it.</exception>
    public static async Task<StoredImage> FindAsync(
        Repository repository, RepositoryPath path, CancellationToken deadline)
    {
        var contents = await repository.ReadAsync(deadline);
        return path.Steps is [var cluster, var guest, var time, var file]
            && contents.Below(new(path.Repository, cluster, guest, time)).LastOrDefault()?.FileNamed(file) is { } found
                ? new(repository, path, found)
                : throw new ResourceActionException($"no complete backup has {path}");
    }

    /// <summary>restic checks the hash of each piece that it reads.</summary>
    public Task RequireHashAsync(CancellationToken deadline) => Task.CompletedTask;

    /// <summary>It takes no lock, so that a full or read-only target serves too.</summary>
    public Task CopyToZeroedAsync(string device, CancellationToken deadline) => repository.RunScriptAsync(
        """
        restic dump --no-lock "$1" "$2" |
            dd of="$3" bs=1M iflag=fullblock oflag=direct conv=sparse,nocreat,notrunc,fsync status=none
        """,
        [snapshot.Id, snapshot.File, device], deadline);
}
