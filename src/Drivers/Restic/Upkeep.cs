using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Restic;

/// <summary>Checks a repository, and only then removes old backups. The repository keeps the record of that.</summary>
internal sealed class Upkeep(
    Repository repository, string cluster, TimeProvider time, Func<CancellationToken, Task<GetFactsResponse>> facts)
{
    /// <summary>Keeps a command's line short.</summary>
    private const int SnapshotsPerCall = 1000;

    /// <summary>Only these words of restic tell damage from a target that cannot be reached.</summary>
    private const string Verdict = "repository contains errors";

    private DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <exception cref="ResourceActionException">The check or the removal has failed.</exception>
    public async Task RunAsync(RepositoryContents before, CancellationToken ended)
    {
        var part = UpkeepPolicy.NextPart(before);
        try
        {
            await repository.RunAsync(ended, "check", "--quiet", $"--read-data-subset={part}/{UpkeepPolicy.Parts}");
        }
        catch (ResourceActionException e) when (e.Message.Contains(Verdict, StringComparison.Ordinal))
        {
            await RecordAsync(before, isDamaged: true, ended).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }

        var expired = UpkeepPolicy.Expired(await repository.ReadAsync(ended), cluster, Now).Select(one => one.Id);
        if (!UpkeepPolicy.IsBeingRestored(repository.Name, await facts(ended)))
        {
            foreach (var ids in expired.Chunk(SnapshotsPerCall))
            {
                await repository.RunAsync(ended, ["forget", "--quiet", .. ids]);
            }

            await repository.RunAsync(ended, "prune", "--quiet");
        }

        // It comes last, because a full target has no room for it before.
        await RecordAsync(before, isDamaged: false, ended);
    }

    private Task RecordAsync(RepositoryContents before, bool isDamaged, CancellationToken ended)
    {
        var number = before.Checks is [.., var last] ? last.NumberOf(RepositoryContents.CheckTag) : 0;
        var tags = new Dictionary<string, string>
        {
            [RepositoryContents.CheckTag] = $"{number + 1}",
            [RepositoryContents.PartTag] = $"{UpkeepPolicy.NextPart(before)}",
        };
        if (isDamaged)
        {
            tags[RepositoryContents.DamagedTag] = "true";
        }

        return repository.StoreAsync(new("", cluster, Now, "check", tags), ["echo"], "/dev/null", ended);
    }
}
