using System.IO.Pipes;
using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>
/// Reads one file from a backup. libguestfs boots a small guest of its own for that, because the host's kernel must not
/// mount a file system that a guest has written.
/// </summary>
internal static class FileFetch
{
    private const int PieceBytes = 256 << 10;

    /// <summary>Takes the pipe, the format, the file and the images' options.</summary>
    private const string Cat = """
        export LIBGUESTFS_BACKEND=direct LIBGUESTFS_MEMSIZE=768
        virt-cat --format="$2" "${@:4}" -- "$3" >"$1"
        """;

    /// <summary>The mount is in a namespace of its own, and ends with these processes.</summary>
    private const string Mount = $"""
        mkdir -p "$0.mount"
        sh "$0" mount --no-lock --quiet "$0.mount" >/dev/null &
        trap "kill $! 2>/dev/null || :" EXIT
        until [ -d "$0.mount/ids" ]; do kill -0 $! 2>/dev/null || exit; sleep 0.2; done
        {Cat}
        """;

    private static readonly HostTool VirtCat = new("virt-cat", "guestfs-tools", TimeSpan.FromDays(1));
    private static readonly HostTool Unshare = new("unshare", "util-linux", TimeSpan.FromDays(1))
    {
        EndsWithDriver = true,
    };

    /// <summary>Each takes memory that is not set aside for guests.</summary>
    private static readonly SemaphoreSlim Turn = new(1);

    /// <exception cref="ResourceActionException">What was passed on so far is not the whole file.</exception>
    public static async Task RunAsync(
        string place, string file, Func<ReadOnlyMemory<byte>, Task> send, CancellationToken ended)
    {
        if (VirtCat.Problem is { } missing)
        {
            throw new ResourceActionException(missing);
        }

        var backup = await ChooseAsync(place, ended);
        await Turn.WaitAsync(ended);
        using var reading = CancellationTokenSource.CreateLinkedTokenSource(ended);
        try
        {
            await using var pipe = new AnonymousPipeServerStream(PipeDirection.In);
            var writing = WriteAsync(backup, file, pipe, reading.Token);
            var piece = new byte[PieceBytes];
            while (await pipe.ReadAsync(piece, ended) is > 0 and var length)
            {
                await send(piece.AsMemory(0, length));
            }

            await writing;
        }
        finally
        {
            await reading.CancelAsync();
            Turn.Release();
        }
    }

    private static async Task<GuestBackup> ChooseAsync(string place, CancellationToken ended)
    {
        var found = await IBackupStore.FindAsync(place, ended);
        var newest = found.DistinctBy(one => Path.GetDirectoryName(one.Path)).Count() switch
        {
            0 => throw new ResourceActionException($"this host has no complete backup in {place}"),
            1 => found.LastOrDefault(one => one.Verified, found[^1]),
            _ => throw new ResourceActionException($"{place} has the backups of several guests"),
        };
        return newest.Parameters.Count > 0 ? newest : (await IBackupStore.FindAsync(newest.Path, ended))[^1];
    }

    private static async Task WriteAsync(
        GuestBackup backup, string file, AnonymousPipeServerStream pipe, CancellationToken ended)
    {
        try
        {
            var output = $"/proc/{Environment.ProcessId}/fd/{pipe.GetClientHandleAsString()}";
            var disks = backup.Parameters.GetValueOrDefault("volumes", "").Split(',', StringSplitOptions.TrimEntries)
                .Select(disk => Path.GetFileName(disk));
            string[] arguments = RepositoryPath.Parse(backup.Path) is { } path
                ? [Mount, new Repository(path.Repository).Script, output, "raw", file, .. await OptionsOf(path, disks)]
                : [Cat, "bash", output, "qcow2", file, .. disks.Select(disk => $"--add={backup.Path}/{disk}.qcow2")];
            var result = await Unshare.TryRunAsync(ended, ["--mount", "bash", "-ec", .. arguments]);
            if (result.ExitCode != 0)
            {
                throw new ResourceActionException($"{backup.Path}: {result.Output.Split('\n')[0]}");
            }
        }
        finally
        {
            pipe.DisposeLocalCopyOfClientHandle();
        }

        async Task<IEnumerable<string>> OptionsOf(RepositoryPath path, IEnumerable<string> disks)
        {
            var repository = new Repository(path.Repository);
            var stored = (await repository.ReadAsync(ended)).Below(path).LastOrDefault();
            return disks.Select(RepositoryStore.ImageOf)
                .Select(image => $"--add={repository.Script}.mount/ids/{stored?.FileNamed(image)?.Id[..8]}/{image}");
        }
    }
}
