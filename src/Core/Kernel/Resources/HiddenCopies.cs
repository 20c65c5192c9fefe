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
        // A revoked password, or a file in another place, can fail every action, and no node is fenced for that.
        Func<ExecuteResponse, bool> isFound = secrets.Count > 0 || deleted.Count > 0 ? Runs : MayRun;
        return await files.WithEarlierAsync(changed, async () => await FindAsync(
            await files.WithStandInsAsync(started, [.. changed, .. deleted]) ?? started, "earlier", isFound, probe,
            stop));
    }

    /// <summary>The same with stand-ins for the declared Files that are not in place.</summary>
    public async Task<ExecuteResponse?> FindDeclaredAsync(ResourceDefinition definition, Call probe, Call? stop = null)
    {
        var standIn = await files.WithStandInsAsync(definition);
        return standIn is null ? null : await FindAsync(standIn, "stand-in", Runs, probe, stop);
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
