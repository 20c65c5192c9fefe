using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Multipath.Daemon;

namespace Microkernel.Drivers.Multipath.Maps;

/// <summary>A map that shall be there, and since when it has had no path.</summary>
internal sealed class WatchedMap(string resource, MapSpec spec, TimeProvider time)
{
    /// <summary>How long a map is given that does not wait for a path, or no longer.</summary>
    private static readonly TimeSpan LostAfterMin = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The same for one that waits without end: the longest wait that multipath-tools configure for any array.
    /// </summary>
    private static readonly TimeSpan LostAfterMax = TimeSpan.FromMinutes(5);

    private long? _lostSince;

    public MapSpec Spec => spec;

    /// <summary>The map as it was last seen; null when it was not there.</summary>
    public MapListing? Seen { get; private set; }

    /// <summary>Whether it has had no path for longer than is allowed.</summary>
    public bool IsLost => LostFor >= LostAfter;

    private TimeSpan? LostFor => _lostSince is { } since ? time.GetElapsedTime(since) : null;

    /// <summary>
    /// How long it may be without a path. An array may need minutes to change its controllers, and is configured so.
    /// </summary>
    private TimeSpan LostAfter => spec.LostAfter ?? Seen switch
    {
        { IsCountingDown: true } => TimeSpan.MaxValue,
        { QueuesForever: true } => LostAfterMax,
        _ => LostAfterMin,
    };

    /// <summary>Takes what is known of the same map from before, so that its time without paths counts on.</summary>
    public void Continue(WatchedMap? before) => _lostSince ??= before?._lostSince;

    /// <summary>Judges what multipathd lists.</summary>
    public ResourceResult Judge(IReadOnlyList<MapListing> maps)
    {
        Seen = maps.FirstOrDefault(map => map.Wwid == spec.Wwid);
        var result = JudgePaths();
        var problem = Seen is null || result.Reason.Length == 0
            ? null
            : new ResourceProblem(
                "MK-PATHS-MISSING",
                _lostSince is null ? $"{resource} is {result.Reason}." : $"{resource}: {result.Reason}.",
                "Check the cables and the target's ports. On the host: multipathd show paths")
            { IsCritical = _lostSince is not null };
        return result with { Attributes = [ResourceProblem.Attribute(resource, problem)] };
    }

    private ResourceResult JudgePaths()
    {
        if (Seen is null)
        {
            return new ResourceResult(Outcome.NotRunning, ResourceState.Stopped, $"there is no map of {spec.Wwid}");
        }

        var active = Seen.Paths.Count(path => path.IsActive);
        _lostSince = active > 0 ? null : _lostSince ?? time.GetTimestamp();
        if (active >= spec.PathsMin)
        {
            return new ResourceResult(Outcome.Ok, ResourceState.Started);
        }

        if (active > 0)
        {
            return new ResourceResult(
                Outcome.Ok, ResourceState.Started,
                $"degraded: {active} of at least {spec.PathsMin} paths of {Seen.Name} work; without: {Failed(Seen)}");
        }

        var reason = $"no path of {Seen.Name} works: {Failed(Seen)}";
        return IsLost
            ? new ResourceResult(
                Outcome.Failed, ResourceState.Failed, $"{reason}, for {AgentDuration.Format(LostAfter)} and longer")
            : new ResourceResult(Outcome.Ok, ResourceState.Started, reason);
    }

    private static string Failed(MapListing map)
    {
        var failed = map.Paths.Where(path => !path.IsActive).Select(path => $"{path.Device} ({path.Checked})").ToList();
        return failed.Count > 0 ? string.Join(", ", failed) : "none is there";
    }
}
