using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Configuration;
using Microkernel.Drivers.Drbd.Kernel;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd;

/// <summary>Runs one side of a replicated disk: brings it up, promotes it, and says how good its data is.</summary>
internal sealed class DrbdAgent : IResourceAgent, IDisposable
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(10);

    /// <summary>Ends a look that belongs to no operation, so that a tool that hangs does not end the watch.</summary>
    private static readonly TimeSpan WatchTimeout = TimeSpan.FromMinutes(2);

    private readonly string _folder;
    private readonly DrbdParts _parts;
    private readonly IDriverSession _rights;
    private readonly ResourceWatch<DrbdResource> _watch;
    private readonly ConcurrentDictionary<string, DrbdObserver> _observers = [];

    /// <summary>Resources with which the kernel has done as the parameters say, since this driver runs.</summary>
    private readonly ConcurrentDictionary<string, bool> _configured = [];

    public DrbdAgent(string folder, DrbdParts parts, IStatePublisher state, IDriverSession rights)
    {
        _folder = folder;
        _parts = parts;
        _rights = rights;
        _watch = new ResourceWatch<DrbdResource>(state, LookInterval, WatchAsync);
        EventFeed.Follow(Wake);
    }

    public string Name => "drbd:resource";

    /// <summary>The resources that run on this node.</summary>
    public IReadOnlyList<DrbdResource> Resources => _watch.Resources;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) =>
        ValueTask.FromResult(DrbdCatalogue.Describe(Name));

    public Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var spec = SpecReader.Read(operation.Parameters, operation.Resource, operation.Node);
        var resource = new DrbdResource(operation.Resource, operation.Node, spec) { Nodes = operation.Nodes };
        return ExecuteAsync(operation, resource, cancellationToken);
    }

    /// <summary>Carries out an action on a resource whose parameters have been read.</summary>
    public async Task<ResourceResult> ExecuteAsync(
        ResourceOperation operation, DrbdResource resource, CancellationToken cancellationToken)
    {
        var local = _parts.LocalNodeOf(resource, operation.Parameters.SecretValues);
        var observer = ObserverOf(resource);
        switch (operation.Action)
        {
            case ResourceAction.Start or ResourceAction.Monitor when resource.Volume?.Allocation.IsPending == true:
                break;
            // DRBD's configuration allows one primary, so it cannot be applied in the middle of a migration.
            case ResourceAction.Monitor when new GuestAccess(_parts, resource).IsShared:
                break;
            case ResourceAction.Monitor:
                await AdoptAsync(resource, local, cancellationToken);
                break;
            // None of a volume's reloadable parameters is in DRBD's configuration.
            case ResourceAction.Reload when resource.Volume is not null:
                break;
            case ResourceAction.Start or ResourceAction.Reload:
                await ConfigureAsync(resource, local, cancellationToken);
                break;
            case ResourceAction.Stop:
                _watch.Remove(operation.Resource);
                _configured.TryRemove(operation.Resource, out _);
                await local.TakeDownAsync(cancellationToken);
                return observer.Report(resource) with { Outcome = Outcome.Ok, Reason = "" };
            case ResourceAction.Promote:
                if (!_configured.ContainsKey(operation.Resource))
                {
                    await ConfigureAsync(resource, local, cancellationToken);
                }

                await observer.LookAsync(resource, mayShare: false, cancellationToken);
                await local.PromoteAsync(cancellationToken);
                break;
            case ResourceAction.Demote:
                await local.DemoteAsync(cancellationToken);
                break;
            // The peer's writes wait for the answer, so the watch reports the new state.
            case ResourceAction.Notify when Outdating.IsAskedBy(operation):
                return CommandAnswer.Of(
                    ResourceState.Unspecified, "copy", await Outdating.RunAsync(resource, _parts, cancellationToken));
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == "repair":
                await observer.RepairAsync(resource, operation.Meta.GetValueOrDefault("keep", ""), cancellationToken);
                break;
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == "resolve":
                await observer.UnobservedAsync(() => local.ObeyAsync(operation, cancellationToken), cancellationToken);
                break;
            case ResourceAction.Notify:
                await local.ObeyAsync(operation, cancellationToken);
                break;
            default:
                return new ResourceResult(
                    Outcome.FailedEverywhere, ResourceState.Unspecified, $"{Name} has no action {operation.Action}");
        }
        var seen = await observer.LookAsync(resource, mayShare: false, cancellationToken);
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

    /// <summary>Has all resources looked at again.</summary>
    public void Wake()
    {
        _parts.Module.ForgetReading();
        _watch.Wake();
    }

    public void Dispose() => _watch.Dispose();

    public async Task ConfigureAsync(DrbdResource resource, DrbdLocalNode local, CancellationToken cancellationToken)
    {
        await local.ConfigureAsync(_folder, cancellationToken);
        await local.BringUpAsync(cancellationToken);
        resource.Volume?.ForgetLimits();
        _configured[resource.Name] = true;
    }

    /// <summary>
    /// What runs since before this driver, as under another cluster manager, follows the parameters from now on: else a
    /// lost peer would go unfenced. What keeps it from that is told, and interrupts nothing.
    /// </summary>
    private async Task AdoptAsync(DrbdResource resource, DrbdLocalNode local, CancellationToken cancellationToken)
    {
        // drbdadm would attach a disk that DRBD has dropped for its errors.
        if (!_rights.IsActive || _configured.ContainsKey(resource.Name)
            || await _parts.Module.LookAsync(resource.Spec.Name, cancellationToken) is not { } state
            || state.Disks.Any(disk => disk.IsLost))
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
        return await ObserverOf(resource).LookAsync(resource, mayShare: true, limit.Token);
    }

    private DrbdObserver ObserverOf(DrbdResource resource) =>
        _observers.GetOrAdd(resource.Spec.Name, name => new DrbdObserver(name, _parts, _rights));
}
