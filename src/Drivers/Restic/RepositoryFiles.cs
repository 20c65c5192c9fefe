using Microkernel.Backups;
using Microkernel.Driver;

namespace Microkernel.Drivers.Restic;

/// <summary>Leaves a script for each repository, by which drivers and administrators run restic on it.</summary>
/// <param name="folder">Only root may enter it, and it is gone at each boot.</param>
/// <param name="cache">Where restic keeps the repositories' indexes.</param>
/// <param name="program">restic.</param>
internal sealed class RepositoryFiles(string folder, string cache, string program)
{
    /// <summary>An older one has no summaries in its snapshots, and the same exit code for every failure.</summary>
    private static readonly Version Oldest = new(0, 17);

    public Repository Named(string name) => new(name, folder);

    /// <exception cref="ResourceActionException">restic is missing or too old.</exception>
    public async Task WriteAsync(string name, RepositorySpec spec, CancellationToken deadline)
    {
        var words = await new HostTool(program, "restic", TimeSpan.FromMinutes(1)).RunAsync(deadline, "version");
        if (!Version.TryParse(words.Split(' ', '-').ElementAtOrDefault(1), out var version) || version < Oldest)
        {
            throw new ResourceActionException(
                Driver.V1.Outcome.FailedHere, $"it needs restic {Oldest} or later, and this host has {version}");
        }

        const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
        var own = Directory.CreateDirectory($"{folder}/{name}", Private).FullName;
        WholeFile.Write($"{own}/location", spec.Location);
        WholeFile.Write($"{own}/password", spec.Password);
        // Without the quotes, a '#' or a ';' would begin a comment.
        WholeFile.Write($"{own}/keys", $""""
            [default]
            aws_access_key_id = """{spec.AccessKey?.Id}"""
            aws_secret_access_key = """{spec.AccessKey?.Secret}"""

            """");
        WholeFile.Write(Named(name).Script, $"""
            export RESTIC_REPOSITORY_FILE={own}/location RESTIC_PASSWORD_FILE={own}/password
            export AWS_SHARED_CREDENTIALS_FILE={own}/keys RESTIC_CACHE_DIR={cache} TZ=UTC
            exec nice {program} --option 'sftp.args=-oBatchMode=yes -oServerAliveInterval=60' "$@"

            """);
    }

    public void Remove(string name)
    {
        if (Directory.Exists($"{folder}/{name}"))
        {
            File.Delete(Named(name).Script);
            Directory.Delete($"{folder}/{name}", recursive: true);
        }
    }
}
