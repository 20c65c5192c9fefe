using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Configuration;
using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd;

/// <summary>Runs one side of a replicated disk: brings it up, promotes it, and says how good its data is.</summary>
internal sealed class DrbdAgent : IResourceAgent, IDisposable
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(10);

    /// <summary>Ends a look that belongs to no operation, so that a tool that hangs does not end the watch.</summary>
    private static readonly TimeSpan WatchTimeout = TimeSpan.FromMinutes(2);

    private readonly string _folder;
    private readonly FenceHandler _fencing;
    private readonly DrbdModule _module;
    private readonly SplitBrains _splits;
    private readonly IDriverSession _rights;
    private readonly ResourceWatch<DrbdResource> _watch;
    private readonly ConcurrentDictionary<string, ResyncRate> _rates = [];

    /// <summary>Resources with which the kernel has done as the parameters say, since this driver runs.</summary>
    private readonly ConcurrentDictionary<string, bool> _configured = [];

    public DrbdAgent(
        string folder, FenceHandler fencing, DrbdModule module, SplitBrains splits, IStatePublisher state,
        IDriverSession rights)
    {
        (_folder, _fencing, _module, _splits, _rights) = (folder, fencing, module, splits, rights);
        _watch = new ResourceWatch<DrbdResource>(state, LookInterval, WatchAsync);
        EventFeed.Follow(_watch.Wake);
    }

    public string Name => "drbd:resource";

    /// <summary>The resources that run on this node.</summary>
    public IReadOnlyList<DrbdResource> Resources => _watch.Resources;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) =>
        ValueTask.FromResult(DrbdCatalogue.Describe(Name));

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var spec = SpecReader.Read(operation.Parameters, operation.Resource, operation.Node);
        var resource = new DrbdResource(operation.Resource, operation.Node, spec);
        var local = new DrbdLocalNode(resource, _module, _splits, _fencing, operation.Parameters.SecretValues);
        switch (operation.Action)
        {
            case ResourceAction.Monitor:
                await AdoptAsync(resource, local, cancellationToken);
                break;
            case ResourceAction.Start or ResourceAction.Reload:
                await ConfigureAsync(resource, local, cancellationToken);
                break;
            case ResourceAction.Stop:
                _watch.Remove(operation.Resource);
                _configured.TryRemove(operation.Resource, out _);
                await local.TakeDownAsync(cancellationToken);
                return new ResourceResult(Outcome.Ok, ResourceState.Stopped) { Attributes = Attributes(resource) };
            case ResourceAction.Promote:
                if (!_configured.ContainsKey(operation.Resource))
                {
                    await ConfigureAsync(resource, local, cancellationToken);
                }

                await local.PromoteAsync(cancellationToken);
                break;
            case ResourceAction.Demote:
                await local.DemoteAsync(cancellationToken);
                break;
            case ResourceAction.Notify:
                await local.ObeyAsync(operation, cancellationToken);
                break;
            default:
                return new ResourceResult(
                    Outcome.FailedEverywhere, ResourceState.Unspecified, $"{Name} has no action {operation.Action}");
        }
        var seen = await LookAsync(resource, cancellationToken);
        if (seen.State != ResourceState.Stopped)
        {
            _watch.Set(operation.Resource, resource);
        }

        return seen;
    }

    public Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        SpecReader.Read(parameters, "r", node: "");
        return Task.FromResult<IReadOnlyList<ParameterProblem>>([]);
    }

    public void Dispose() => _watch.Dispose();

    private async Task ConfigureAsync(DrbdResource resource, DrbdLocalNode local, CancellationToken cancellationToken)
    {
        await local.ConfigureAsync(_folder, cancellationToken);
        await local.BringUpAsync(cancellationToken);
        _configured[resource.Name] = true;
    }

    /// <summary>
    /// What runs since before this driver, as under another cluster manager, follows the parameters from now on: else a
    /// lost peer would go unfenced. What keeps it from that is told, and interrupts nothing.
    /// </summary>
    private async Task AdoptAsync(DrbdResource resource, DrbdLocalNode local, CancellationToken cancellationToken)
    {
        if (!_rights.IsActive || _configured.ContainsKey(resource.Name)
            || await _module.LookAsync(resource.Spec.Name, cancellationToken) is null)
        {
            return;
        }

        try
        {
            await ConfigureAsync(resource, local, cancellationToken);
        }
        catch (ResourceActionException e)
        {
            resource.Refusal = e.Message;
        }
    }

    private async Task<ResourceResult> WatchAsync(DrbdResource resource, CancellationToken ended)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ended);
        limit.CancelAfter(WatchTimeout);
        return await LookAsync(resource, limit.Token);
    }

    private async Task<ResourceResult> LookAsync(DrbdResource resource, CancellationToken cancellationToken)
    {
        resource.Last = await _module.LookAsync(resource.Spec.Name, cancellationToken);
        var isSource = _rights.IsActive && resource.Spec.InitialSource == resource.Node;
        if (isSource && resource.Last is { IsNewEverywhere: true })
        {
            await new DrbdLocalNode(resource, _module, _splits, _fencing, []).DeclareNewestAsync(cancellationToken);
            resource.Last = await _module.LookAsync(resource.Spec.Name, cancellationToken);
        }
        resource.SplitFrom = resource.Last is { } last ? _splits.Find(resource.Spec.Name, last) : [];
        var seen = resource.Last is { } state
            ? new ResourceResult(Outcome.Ok, state.ResourceState, resource.Problem ?? $"{state}")
            : new ResourceResult(
                Outcome.NotRunning, ResourceState.Stopped, $"DRBD has no resource {resource.Spec.Name}");
        return seen with { Attributes = Attributes(resource) };
    }

    private AttributeChange[] Attributes(DrbdResource resource)
    {
        var rate = _rates.GetOrAdd(resource.Name, _ => new ResyncRate(TimeProvider.System));
        return
        [
            new() { Name = $"promotion:{resource.Name}", Value = $"{resource.Last?.PromotionScore}" },
            new() { Name = $"progress:{resource.Name}", Value = rate.Follow(resource.Last) },
            ResourceProblem.Attribute(resource.Name, resource.StatusProblem),
        ];
    }
}
