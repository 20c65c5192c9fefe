using System.Text.RegularExpressions;

namespace Microkernel.Driver;

/// <summary>A place in a repository of backups: REPOSITORY:CLUSTER/GUEST/TIME/FILE, or the beginning of that.</summary>
public sealed partial class RepositoryPath
{
    /// <summary>What a repository's location looks like, for error messages.</summary>
    public const string ExpectedLocation = "an absolute path, sftp:USER@HOST:/PATH or s3:HOST/BUCKET";

    /// <summary>Joins the name of a repository's resource and the steps within it.</summary>
    public RepositoryPath(string repository, params IReadOnlyList<string> steps)
    {
        Repository = repository;
        Steps = steps;
    }

    /// <summary>Name of the resource.</summary>
    public string Repository { get; }

    /// <summary>What follows the colon, split at the slashes.</summary>
    public IReadOnlyList<string> Steps { get; }

    /// <summary>Returns null for any other text, such as the path of a directory.</summary>
    public static RepositoryPath? Parse(string text) => Form().Match(text) is { Success: true } found
        ? new(found.Groups[1].Value, found.Groups[2].Value.Split('/', StringSplitOptions.RemoveEmptyEntries))
        : null;

    /// <summary>Whether a text is an absolute path or a place in a repository.</summary>
    public static bool IsPlace(string text) => text is ['/', ..] || Form().IsMatch(text);

    /// <summary>Whether a text is a location that restic takes, and that has no password in it.</summary>
    public static bool IsLocation(string text) => LocationForm().IsMatch(text);

    /// <summary>Whether another path is this one, or lies below it.</summary>
    public bool Contains(RepositoryPath other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return other.Repository == Repository && other.Steps.Take(Steps.Count).SequenceEqual(Steps);
    }

    /// <inheritdoc/>
    public override string ToString() => $"{Repository}:{string.Join('/', Steps)}";

    [GeneratedRegex(@"^([A-Za-z0-9][A-Za-z0-9_.-]*):(.*)\z")]
    private static partial Regex Form();

    [GeneratedRegex(@"^(/|sftp:(?!(//)?[^/@]*:[^/@]*@).|s3:(?!.*@).).*\z")]
    private static partial Regex LocationForm();
}
