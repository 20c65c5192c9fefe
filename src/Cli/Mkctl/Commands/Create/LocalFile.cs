using Microkernel.Cli.Failures;
using Microkernel.Linux;
using Microkernel.Model;

namespace Microkernel.Cli.Commands.Create;

/// <summary>What <c>--from</c> names.</summary>
/// <param name="Path">As it was given.</param>
/// <param name="Content">All that is in it.</param>
/// <param name="Mode">Its permissions; null for standard input or a pipe.</param>
internal sealed record LocalFile(string Path, byte[] Content, UnixFileMode? Mode)
{
    private const UnixFileMode Permissions = (UnixFileMode)0b111_111_111;

    /// <exception cref="CommandFailure">It cannot be read, or is too large.</exception>
    public static async Task<LocalFile> ReadAsync(
        Stream input, string path, CancellationToken cancellation, string option = "--from")
    {
        try
        {
            await using var stream = path == "-" ? input : File.OpenRead(path);
            var content = new byte[EffectiveFile.BytesMax + 1];
            var length = await stream.ReadAtLeastAsync(
                content, content.Length, throwOnEndOfStream: false, cancellation);
            return length <= EffectiveFile.BytesMax
                ? new LocalFile(path, content[..length], stream is FileStream { CanSeek: true } file
                    ? File.GetUnixFileMode(file.SafeFileHandle) & Permissions
                    : null)
                : throw CommandFailure.Usage(option, path, $"a file of at most {EffectiveFile.BytesMax} bytes");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailure.Usage(
                option, path,
                $"a file that can be read: {(Directory.Exists(path) ? "this is a directory" : e.Message)}");
        }
    }

    /// <summary>Returns its user and group: by name, since numbers differ between hosts; empty for root.</summary>
    /// <exception cref="CommandFailure">They cannot be found out.</exception>
    public (string Owner, string Group) Owners() => Inode.At(Path) is { } inode
        ? (inode.Owner == 0 ? string.Empty : AccountNames.OfUser(inode.Owner),
            inode.Group == 0 ? string.Empty : AccountNames.OfGroup(inode.Group))
        : throw new CommandFailure(
            ExitCodes.Failed, $"The owner of {Path} cannot be read.", "Take --from a copy with --path and --owner.");
}
