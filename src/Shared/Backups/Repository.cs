using System.Globalization;
using System.Text.Json;
using Microkernel.Driver;

namespace Microkernel.Backups;

/// <summary>
/// Runs restic on a repository, through the script that the agent restic:repository leaves on this host. Any call can
/// hang for as long as the target does.
/// </summary>
public sealed class Repository(string name, string folder = Repository.DefaultFolder)
{
    /// <summary>Has a folder for each repository that runs on this host.</summary>
    public const string DefaultFolder = "/run/microkernel/repositories";

    /// <summary>All snapshots of ours have this tag, and no others are looked at.</summary>
    private const string OwnTag = "microkernel";

    /// <summary>Exit codes of restic.</summary>
    private const int Missing = 10, Locked = 11;

    private const int WordsLinesMax = 3;

    /// <summary>
    /// Under the name of a lock's host, restic would send SIGHUP to whatever has that lock's process id now, and would
    /// take another machine of that name for this one.
    /// </summary>
    private const string Unlock =
        """unshare --uts sh -ec 'echo microkernel-unlock >/proc/sys/kernel/hostname; sh "$0" unlock' "$0" """;

    private static readonly TimeSpan ListTimeout = TimeSpan.FromSeconds(90);

    private static readonly HostTool Bash = new("bash", "bash", TimeSpan.FromDays(30))
    {
        EndsWithDriver = true,
        OutputBytesMax = 256 << 20,
    };

    /// <summary>Name of its resource.</summary>
    public string Name => name;

    /// <summary>Takes restic's arguments, and adds the location and the secrets.</summary>
    public string Script => $"{folder}/{name}/restic";

    /// <summary>Whether its resource runs on this host.</summary>
    public bool IsStarted => File.Exists(Script);

    /// <summary>Whether a failure says that there is no repository at the location.</summary>
    public static bool IsMissing(ResourceActionException failure) => failure.Result.ExitCode == Missing;

    /// <summary>Returns how many bytes <see cref="StoreAsync"/> has read.</summary>
    public static long BytesDoneIn(string progressFile) =>
        File.ReadAllText(progressFile).Split("\"bytes_done\":") is [_, var rest]
        && long.TryParse(rest.Split(',', '}')[0], out var bytes)
            ? bytes
            : 0;

    /// <summary>Needs no lock, so it also works on a target that is full, read-only or being pruned.</summary>
    /// <exception cref="ResourceActionException">It cannot be read within a few minutes.</exception>
    public async Task<RepositoryContents> ReadAsync(CancellationToken ended)
    {
        var snapshots = Snapshot.ReadAll(await ListAsync(["snapshots"], ended));
        if (snapshots.Any(one => one.IsRewritten))
        {
            // A repair cuts lost pieces out of a file, which shifts the rest of a disk, but keeps the summary.
            var lengths = Snapshot.ReadLengths(await ListAsync(["find", "*"], ended));
            snapshots = [.. snapshots.Where(one => lengths.GetValueOrDefault(one.Id, -1) == one.Bytes)];
        }

        return new(name, snapshots);
    }

    /// <summary>Returns the file of a snapshot, which must be text.</summary>
    public Task<string> ReadTextAsync(Snapshot snapshot, CancellationToken ended) =>
        RunAsync(ended, "dump", "--no-lock", snapshot.Id, snapshot.File);

    /// <summary>Makes a snapshot of what a command prints. If that fails, the snapshot may be cut short.</summary>
    /// <param name="snapshot">What it is to be; its id is ignored.</param>
    /// <param name="command">A program and its arguments.</param>
    /// <param name="progressFile">For <see cref="BytesDoneIn"/>.</param>
    /// <param name="ended">Ends restic and the command.</param>
    public Task StoreAsync(
        Snapshot snapshot, IEnumerable<string> command, string progressFile, CancellationToken ended) => RunScriptAsync(
        // With --stdin-from-command, restic hangs when its target fails while the command has more to print.
        """
        progress=$1 options=("${@:2:4}")
        "${@:6}" | RESTIC_PROGRESS_FPS=1 restic backup --json --force --stdin "${options[@]}" |
            while read -r line; do printf '%s\n' "$line" >"$progress"; done
        """,
        [
            progressFile, $"--host={snapshot.Cluster}", $"--stdin-filename={snapshot.File}",
            $"--time={snapshot.Time.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture)}",
            $"--tag={string.Join(',', snapshot.Tags.Select(tag => Snapshot.Tag(tag.Key, tag.Value)).Prepend(OwnTag))}",
            .. command,
        ],
        ended);

    /// <summary>Runs restic, and returns its output.</summary>
    /// <exception cref="ResourceActionException">It has failed.</exception>
    public Task<string> RunAsync(CancellationToken ended, params IEnumerable<string> arguments) =>
        RunScriptAsync("""restic "$@" """, arguments, ended);

    /// <summary>Runs a bash script that has the function restic, and repeats it while others have the lock.</summary>
    /// <exception cref="ResourceActionException">It has failed.</exception>
    public async Task<string> RunScriptAsync(string script, IEnumerable<string> arguments, CancellationToken ended)
    {
        const string Function = """set -eo pipefail; restic() { sh "$0" --retry-lock=15s "$@"; }""";
        var locks = new LockWatch(TimeProvider.System);
        while (true)
        {
            if (!IsStarted)
            {
                throw new ResourceActionException($"no repository named {name} runs on this host");
            }

            var result = await Bash.TryRunAsync(ended, ["-c", $"{Function}\n{script}", Script, .. arguments]);
            if (result.ExitCode != Locked)
            {
                return result.ExitCode == 0 ? result.StandardOutput : throw Failure(result);
            }

            var ids = await RunAsync(ended, "list", "locks", "--no-lock", "--quiet");
            if (locks.AreAllAbandoned(ids.Split('\n', StringSplitOptions.RemoveEmptyEntries)))
            {
                await Bash.TryRunAsync(ended, "-c", Unlock, Script);
            }
        }
    }

    /// <summary>restic would go on trying. When it is ended, its last words have the cause.</summary>
    private async Task<string> ListAsync(string[] command, CancellationToken ended)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ended);
        limit.CancelAfter(2 * ListTimeout);
        try
        {
            return await RunScriptAsync(
                $"""timeout --foreground {ListTimeout.TotalSeconds} sh "$0" "$@" """,
                [.. command, "--no-lock", "--json", $"--tag={OwnTag}"], limit.Token).WaitAsync(limit.Token);
        }
        catch (OperationCanceledException) when (!ended.IsCancellationRequested)
        {
            throw new ResourceActionException($"{name} does not respond");
        }
    }

    /// <summary>With --json, restic writes its errors as objects.</summary>
    private static string? MessageIn(string line)
    {
        try
        {
            using var json = JsonDocument.Parse(line);
            return json.RootElement.TryGetProperty("message", out var message) ? $"{message}".Split('\n')[0] : null;
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return line;
        }
    }

    private ResourceActionException Failure(ToolResult result)
    {
        var lines = result.Output.Split('\n').Select(MessageIn).Where(line => !string.IsNullOrWhiteSpace(line))
            .TakeLast(WordsLinesMax).DefaultIfEmpty($"restic {result.Ending}");
        var words = result.ExitCode == Missing
            ? $"there is no repository at the location of {name}"
            : string.Join("; ", lines).Replace("Fatal: ", "", StringComparison.Ordinal);
        return new(new ResourceResult(Driver.V1.Outcome.Failed, Driver.V1.ResourceState.Unspecified, words)
        {
            ExitCode = result.ExitCode,
        });
    }
}
