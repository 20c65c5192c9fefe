using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Driver;
using Microkernel.Model;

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

    /// <summary>Makes the path of a backup absolute, unless it is in a repository.</summary>
    public static string PlaceOf(string given) =>
        given.Length == 0 || RepositoryPath.Parse(given) is not null ? given : Path.GetFullPath(given);

    public static string? Read(CommandSession session, Option<string?> option) =>
        PathOf(session, option) is { } path ? Read(option.Name, path) : null;

    public static string Read(string option, string path)
    {
        try
        {
            using var file = File.OpenRead(path);
            return InputText.Read(file, path, Limits.InputCharacters);
        }
        catch (BadInputException e)
        {
            throw CommandFailure.Usage(option, null, e.Message);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailure.Usage(option, path, $"a file that can be read: {e.Message}");
        }
    }
}
