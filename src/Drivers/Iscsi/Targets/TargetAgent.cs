using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Iscsi.Targets;

/// <summary>Exports disks by iSCSI.</summary>
internal sealed class TargetAgent : IResourceAgent, IDisposable
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(5);

    private readonly IReadOnlyDictionary<string, ITargetImplementation> _implementations;
    private readonly ResourceWatch<Exported> _watch;

    /// <summary>Creates the agent; the first implementation is the default.</summary>
    public TargetAgent(IStatePublisher state, params IReadOnlyList<(string Name, ITargetImplementation By)> known)
    {
        _implementations = known.ToDictionary(pair => pair.Name, pair => pair.By);
        Default = known[0].Name;
        _watch = new ResourceWatch<Exported>(state, LookInterval, LookAsync);
    }

    public string Name => "iscsi:target";

    /// <summary>Names of the targets that run here, and whether each was whole when last seen.</summary>
    public IEnumerable<(string Iqn, bool IsUp)> Targets =>
        _watch.Resources.Select(target => (target.Spec.Iqn, target.IsUp));

    private string Default { get; }

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) =>
        ValueTask.FromResult(TargetCatalogue.Describe(Name));

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var target = Read(new ParameterReader(operation.Parameters, operation.Node));
        switch (operation.Action)
        {
            case ResourceAction.Start:
                await target.By.StartAsync(target.Spec, cancellationToken);
                return await WatchAsync(operation.Resource, target, cancellationToken);
            case ResourceAction.Reload:
                await target.By.ReloadAsync(target.Spec, cancellationToken);
                return await WatchAsync(operation.Resource, target, cancellationToken);
            case ResourceAction.Stop:
                _watch.Remove(operation.Resource);
                await target.By.StopAsync(target.Spec, cancellationToken);
                return new ResourceResult(Outcome.Ok, ResourceState.Stopped)
                {
                    Attributes = [ResourceProblem.Attribute(operation.Resource, null)],
                };
            case ResourceAction.Monitor:
                return await WatchAsync(operation.Resource, target, cancellationToken);
            default:
                return new ResourceResult(
                    Outcome.FailedEverywhere, ResourceState.Unspecified, $"{Name} has no action {operation.Action}");
        }
    }

    public Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        var target = Read(new ParameterReader(parameters, node: ""));
        target.By.CheckProtection(target.Spec);
        return Task.FromResult<IReadOnlyList<ParameterProblem>>([]);
    }

    public void Dispose() => _watch.Dispose();

    private static async Task<ResourceResult> LookAsync(Exported target, CancellationToken cancellationToken)
    {
        var seen = await target.By.LookAsync(target.Spec, cancellationToken);
        target.IsUp = seen is { Differences: [] };
        return seen switch
        {
            null => new ResourceResult(
                Outcome.NotRunning, ResourceState.Stopped, $"there is no target {target.Spec.Iqn}"),
            { Differences: [_, ..] differences } => new ResourceResult(
                Outcome.Failed, ResourceState.Failed, $"target {target.Spec.Iqn}: {string.Join(", ", differences)}"),
            { CachedLuns: [_, ..] luns } => new ResourceResult(
                Outcome.Ok, ResourceState.Started,
                $"LUN {string.Join(", ", luns)} acknowledges writes from this host's memory, and they are lost with the "
                + "host: move the resource once (mkctl move), initiators wait meanwhile"),
            _ => new ResourceResult(Outcome.Ok, ResourceState.Started),
        };
    }

    private async Task<ResourceResult> WatchAsync(
        string resource, Exported target, CancellationToken cancellationToken)
    {
        var seen = await LookAsync(target, cancellationToken);
        if (seen.State == ResourceState.Stopped)
        {
            _watch.Remove(resource);
        }
        else
        {
            _watch.Set(resource, target);
        }

        return seen with { Attributes = [ResourceProblem.Attribute(resource, CacheProblem(resource, target, seen))] };
    }

    private static ResourceProblem? CacheProblem(string resource, Exported target, ResourceResult seen) =>
        seen.State == ResourceState.Started && !target.NeverMoves
        && target.Spec.Luns.FirstOrDefault(lun => lun.WriteCache == true) is { } cached
            ? new(
                "MK-STORAGE-UNSAFE", $"{resource} has a write cache, so a failover loses acknowledged writes.",
                $"Remove lun.{cached.Number}.write-cache. If it has one host: mkctl set {resource} never-moves=true")
            : null;

    private Exported Read(ParameterReader given)
    {
        var spec = TargetSpecReader.Read(given);
        var by = _implementations[given.OneOf("implementation", [.. _implementations.Keys]) ?? Default];
        by.Check(spec);
        return new Exported(spec, by) { NeverMoves = given.Flag("never-moves") == true };
    }

    private sealed class Exported(TargetSpec spec, ITargetImplementation by)
    {
        public TargetSpec Spec => spec;

        public ITargetImplementation By => by;

        public bool NeverMoves { get; init; }

        public bool IsUp { get; set; }
    }
}
