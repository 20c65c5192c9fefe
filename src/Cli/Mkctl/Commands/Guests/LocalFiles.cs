using System.CommandLine;
using System.Text;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Commands.Guests;

/// <summary>Reads options that name a file.</summary>
internal static class LocalFiles
{
    public static string? PathOf(CommandSession session, Option<string?> option) => session.Value(option) switch
    {
        null => null,
        "" => throw CommandFailure.Usage(option.Name, "", "the path of a file"),
        var path => Path.GetFullPath(path),
    };

    public static async Task<string?> ReadAsync(
        CommandSession session, Option<string?> option, CancellationToken cancellation)
    {
        try
        {
            return PathOf(session, option) is { } path
                ? await File.ReadAllTextAsync(path, new UTF8Encoding(false, throwOnInvalidBytes: true), cancellation)
                : null;
        }
        catch (DecoderFallbackException)
        {
            throw CommandFailure.Usage(option.Name, session.Value(option), "UTF-8 text; unpack a compressed file");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Usage(option.Name, session.Value(option), $"a file that can be read: {e.Message}");
        }
    }
}
