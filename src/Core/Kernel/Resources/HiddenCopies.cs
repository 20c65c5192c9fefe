using Microkernel.Driver.V1;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Finds and stops the copies that an agent does not see with the files and secret values that the host has now. Either
/// can name the service, as a guest's definition does.
/// </summary>
internal sealed class HiddenCopies(LocalFiles files, HostClaims claims, ClusterTracker tracker)
{
    /// <summary>Calls the agent. The name distinguishes the calls of one action.</summary>
    public delegate Task<ExecuteResponse> Call(ResourceDefinition definition, string name);

    /// <summary>An earlier definition that the agent refuses was most likely replaced for that reason.</summary>
    public static bool MayRun(ExecuteResponse probe) =>
        probe.Outcome is not (Outcome.NotRunning or Outcome.FailedHere or Outcome.FailedEverywhere);

    /// <summary>Probes with the Files and secret values that the resource was started with.</summary>
    /// <returns>The result of the probe, or of the stop if one is given; null where no copy is found.</returns>
    public async Task<ExecuteResponse?> FindEarlierAsync(ResourceDefinition definition, Call probe, Call? stop = null)
    {
        var secrets = claims.ReplacedSecrets(tracker.Current, definition.InstanceName);
        var changed = files.EarlierOf(definition, secrets).ToList();
        var deleted = files.DeletedOf(definition, secrets).ToList();
        if (secrets.Count == 0 && changed.Count == 0 && deleted.Count == 0)
        {
            return null;
        }

        var values = definition.SecretParameters.ToDictionary();
        foreach (var (parameter, reference) in definition.Secrets.Where(pair => secrets.ContainsKey(pair.Value)))
        {
            values[parameter] = secrets[reference];
        }

        var started = definition with { SecretParameters = values };
        using var turn = changed.Count == 0 ? null : await files.UseAsync(definition, changed, CancellationToken.None);
        if (await WithStandInsOnlyAsync(started, changed, deleted) is { } aside)
        {
            var seen = await probe(aside, "aside");
            if (seen.Outcome == Outcome.NotRunning)
            {
                return null;
            }

            var result = Runs(seen) && stop is not null ? await stop(aside, "aside-stop") : seen;
            if (result.Outcome == Outcome.Ok)
            {
                return result;
            }
        }

        // The agent needs its file at the real path.
        // A revoked password, or a file in another place, can fail every action, and no node is fenced for that.
        Func<ExecuteResponse, bool> isFound = secrets.Count > 0 || deleted.Count > 0 ? Runs : MayRun;
        return await files.WithEarlierAsync(changed, async () => await FindAsync(
            await files.WithStandInsAsync(started, [.. changed, .. deleted]) ?? started, "earlier", isFound, probe,
            stop));
    }

    /// <summary>Has the parameters that name changed Files name their earlier contents; null if none does.</summary>
    public Task<ResourceDefinition?> WithEarlierFilesAsync(ResourceDefinition started) => files.WithStandInsAsync(
        started, [.. files.EarlierOf(started, claims.ReplacedSecrets(tracker.Current, started.InstanceName))],
        evenIfInPlace: true);

    /// <summary>Probes with stand-ins for the declared Files that are not in place.</summary>
    public async Task<ExecuteResponse?> FindDeclaredAsync(ResourceDefinition definition, Call probe, Call? stop = null)
    {
        var standIn = await files.WithStandInsAsync(definition);
        return standIn is null ? null : await FindAsync(standIn, "stand-in", Runs, probe, stop);
    }

    /// <summary>
    /// The definition that shows the agent the earlier contents while other programs keep reading the declared ones.
    /// Null unless each changed File is named by a parameter and has got its stand-in.
    /// </summary>
    private async Task<ResourceDefinition?> WithStandInsOnlyAsync(
        ResourceDefinition started, List<V1.Object> changed, List<V1.Object> deleted)
    {
        var paths = changed.Select(file => file.File.Path).ToHashSet();
        if (paths.Count == 0 || !paths.IsSubsetOf(started.Parameters.Values))
        {
            return null;
        }

        var aside = await files.WithStandInsAsync(started, [.. changed, .. deleted], evenIfInPlace: true);
        return aside is null || paths.Overlaps(aside.Parameters.Values) ? null : aside;
    }

    private static bool Runs(ExecuteResponse probe) => probe.Outcome == Outcome.Ok;

    private static async Task<ExecuteResponse?> FindAsync(
        ResourceDefinition definition, string name, Func<ExecuteResponse, bool> isFound, Call probe, Call? stop)
    {
        var response = await probe(definition, name);
        if (!isFound(response))
        {
            return null;
        }

        return stop is null ? response : await stop(definition, name + "-stop");
    }
}
