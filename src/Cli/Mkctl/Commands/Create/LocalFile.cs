using System.ComponentModel;
using System.Diagnostics;
using Microkernel.Cli.Failures;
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
    public static async Task<LocalFile> ReadAsync(Stream input, string path, CancellationToken cancellation)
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
                : throw CommandFailure.Usage("--from", path, $"a file of at most {EffectiveFile.BytesMax} bytes");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailure.Usage(
                "--from", path,
                $"a file that can be read: {(Directory.Exists(path) ? "this is a directory" : e.Message)}");
        }
    }

    /// <summary>Returns its user and group: by name, since numbers differ between hosts; empty for root.</summary>
    /// <exception cref="CommandFailure">They cannot be found out.</exception>
    public async Task<(string Owner, string Group)> OwnersAsync(CancellationToken cancellation)
    {
        var answer = string.Empty;
        try
        {
            using var stat = Process.Start(new ProcessStartInfo("stat",
                ["-L", "-c", "%U:%u:%G:%g", "--", Path])
            { RedirectStandardOutput = true })!;
            answer = await stat.StandardOutput.ReadToEndAsync(cancellation);
        }
        catch (Win32Exception)
        {
            // Reported below.
        }

        return answer.TrimEnd().Split(':') is [var user, var userId, var group, var groupId]
            ? (NameOf(user, userId), NameOf(group, groupId))
            : throw new CommandFailure(
                ExitCodes.Failed, $"stat does not say who owns {Path}.",
                "Install coreutils, or take --from a copy with --path and --owner.");

        static string NameOf(string name, string number) =>
            number == "0" ? string.Empty : name == "UNKNOWN" ? number : name;
    }
}
