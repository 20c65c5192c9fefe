using System.Globalization;

namespace Microkernel.Journal.Storage;

/// <summary>
/// Names of a journal's files: the moment from which on records are in it, as <c>20261219T000000Z.db</c>.
/// </summary>
internal static class FileName
{
    public const string Extension = ".db";

    /// <summary>
    /// What is left of a file that did not open; kept for inspection, until room is needed.
    /// </summary>
    public const string Damaged = ".damaged";

    private const string Format = "yyyyMMdd'T'HHmmss'Z'";

    public static string Of(DateTimeOffset from) => from.ToString(Format, CultureInfo.InvariantCulture) + Extension;

    /// <summary>Returns the moment in a name; null when it is no file of a journal.</summary>
    public static DateTimeOffset? TimeOf(string path) => path.EndsWith(Extension, StringComparison.Ordinal) &&
        DateTimeOffset.TryParseExact(
            Path.GetFileNameWithoutExtension(path), Format, CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal, out var from)
        ? from
        : null;

    /// <summary>Returns the files of a folder with the moments in their names, the oldest first.</summary>
    public static List<(DateTimeOffset From, string Path)> In(string directory) =>
        [.. Directory.EnumerateFiles(directory, "*" + Extension)
            .Select(path => (From: TimeOf(path), Path: path)).Where(file => file.From is not null)
            .Select(file => (file.From!.Value, file.Path)).OrderBy(file => file.Value)];
}
