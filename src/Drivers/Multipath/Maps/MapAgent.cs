using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Multipath.Daemon;

namespace Microkernel.Drivers.Multipath.Maps;

/// <summary>Has multipathd make a map of a disk with several paths, and watches the paths.</summary>
internal sealed class MapAgent : IResourceAgent, IDisposable
{
    /// <summary>How often multipathd is asked when the kernel tells nothing.</summary>
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(2);

    private readonly MapController _keeper;
    private readonly IDriverSession _rights;
    private readonly TimeProvider _time;
    private readonly ResourceWatch<WatchedMap> _watch;

    public MapAgent(MapController keeper, DriverSetup setup)
    {
        (_keeper, _rights, _time) = (keeper, setup.Session, setup.Time);
        _watch = new ResourceWatch<WatchedMap>(setup.State, LookInterval, LookAsync);
        KernelEvents.Follow(Take);
    }

    public string Name => "multipath:map";

    /// <summary>The maps that shall be on this node.</summary>
    public IReadOnlyList<WatchedMap> Maps => _watch.Resources;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) =>
        ValueTask.FromResult(MapCatalogue.Describe(Name));

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var map = new WatchedMap(
            operation.Resource, MapSpecReader.Read(new ParameterReader(operation.Parameters, operation.Node)), _time);
        var before = Maps.FirstOrDefault(known => known.Spec.Wwid == map.Spec.Wwid);
        map.Continue(before);
        switch (operation.Action)
        {
            case ResourceAction.Start or ResourceAction.Reload:
                await _keeper.MakeAsync(map.Spec, cancellationToken);
                break;
            case ResourceAction.Stop:
                _watch.Remove(operation.Resource);
                await _keeper.RemoveAsync(map.Spec, cancellationToken);
                return new ResourceResult(Outcome.Ok, ResourceState.Stopped)
                {
                    Attributes = [ResourceProblem.Attribute(operation.Resource, null)],
                };
            case ResourceAction.Monitor:
                break;
            default:
                return new ResourceResult(
                    Outcome.FailedEverywhere, ResourceState.Unspecified, $"{Name} has no action {operation.Action}");
        }
        var seen = Bypass.Note(map.Judge(await _keeper.ListAsync(cancellationToken)), map.Seen);
        if (seen.State != ResourceState.Stopped)
        {
            _watch.Set(operation.Resource, map);
        }

        return seen;
    }

    public Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        MapSpecReader.Read(new ParameterReader(parameters, node: ""));
        return Task.FromResult<IReadOnlyList<ParameterProblem>>([]);
    }

    public void Dispose() => _watch.Dispose();

    private async Task<ResourceResult> LookAsync(WatchedMap map, CancellationToken cancellationToken)
    {
        var seen = Bypass.Note(map.Judge(await _keeper.ListAsync(cancellationToken)), map.Seen);
        if (_rights.IsActive && map.Seen is { } there)
        {
            await _keeper.TendAsync(map.Spec, there, map.IsLost, cancellationToken);
        }

        return seen;
    }

    // The kernel tells each path that fails or works again, as DM_ACTION=PATH_FAILED (dm-uevent).
    private void Take(IReadOnlyDictionary<string, string> change)
    {
        if (change.Count == 0 || change.ContainsKey("DM_ACTION"))
        {
            _watch.Wake();
        }
    }
}
