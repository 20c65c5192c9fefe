using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model.Agents;
using Microsoft.Extensions.DependencyInjection;
using ExecuteRequest = Microkernel.Node.V1.ExecuteRequest;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Creates this node's workers, and sends them what the store and the drivers have for them. It waits for none of
/// them, so a long action holds up no other resource.
/// </summary>
internal sealed class ResourceWorkers(
    IServiceProvider services, DriverRegistry drivers, ClusterTracker tracker, StateWriter writer, NodeIdentity self,
    KernelContext context) : Controller
{
    private static readonly TimeSpan CleanupRetryInterval = TimeSpan.FromMilliseconds(500);

    private readonly Dictionary<string, ResourceWorker> _workers = [];
    private readonly HashSet<ResourceOnNode> _cleanups = [];
    private readonly HashSet<string> _driverInstances = [];
    private List<string> _lostClasses = [];
    private object? _configuration;
    private CancellationToken _stopping;

    public IReadOnlyList<ResourceWorker> All => [.. _workers.Values];

    /// <summary>The worker of an instance, by its declared name or by the one that its agent knows.</summary>
    public ResourceWorker Of(string resource)
    {
        KernelContext.AssertCurrent();
        var instance = tracker.Current.Renamed.InstanceNameOf(resource);
        if (!_workers.TryGetValue(instance, out var worker))
        {
            worker = ActivatorUtilities.CreateInstance<ResourceWorker>(services, instance, _stopping);
            _workers[instance] = worker;
        }

        return worker;
    }

    /// <summary>Carries out an action that this node takes by itself. Any thread may call it.</summary>
    /// <exception cref="Grpc.Core.RpcException">No driver runs such agents, or it did not answer.</exception>
    public Task<Node.V1.ExecuteResponse> ExecuteOwnAsync(ExecuteRequest request) => context.InvokeAsync(() =>
        Of(request.Resource).ExecuteAsync(new(request) { OperationId = $"{Guid.NewGuid():N}" }, isOfLeader: false));

    /// <inheritdoc cref="ResourceWorker.ExecuteIfAsync"/>
    public Task<Node.V1.ExecuteResponse?> ExecuteOwnIfAsync(ExecuteRequest request, Func<bool> isWanted) =>
        context.InvokeAsync(() =>
            Of(request.Resource).ExecuteIfAsync(new(request) { OperationId = $"{Guid.NewGuid():N}" }, isWanted));

    public override void Watch(Triggers on)
    {
        _stopping = on.Lifetime;
        on.Change(ConfigurationOf).While(now => !now.Cleanups.IsEmpty);
        drivers.Changed += () => context.Post(OnDriversChanged);
        drivers.StateReceived += (driver, message) => context.Post(() =>
            Verify(driver, message.Resource is { } change ? [change] : message.Snapshot?.Resources ?? []));
    }

    public override Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (!ConfigurationOf(snapshot).Equals(_configuration))
        {
            foreach (var worker in All)
            {
                worker.Reconfigure();
            }

            _configuration = ConfigurationOf(snapshot);
        }

        // What an earlier core recorded must not count as seen by this one, so it is probed first.
        var wanted = snapshot.Cleanups.Keys.Where(at => at.Node == self.Node).ToList();
        var unprobed = wanted.Count == 0 ? [] : Discovery.Unprobed(snapshot, self.Node, self.Incarnation).ToHashSet();
        foreach (var at in wanted.Where(at => !unprobed.Contains(InstanceNames.ResourceOf(at.Resource))))
        {
            if (_cleanups.Add(at))
            {
                context.Spawn(CleanUpAsync(at, ct));
            }
        }

        return Task.FromResult<TimeSpan?>(wanted.Count == 0 ? null : CleanupRetryInterval);
    }

    private static object ConfigurationOf(ClusterSnapshot snapshot) => (snapshot.Objects, snapshot.Deletions);

    private async Task CleanUpAsync(ResourceOnNode at, CancellationToken ct)
    {
        try
        {
            await Of(at.Resource).CleanUpAsync(tracker.Current.Cleanups.GetValueOrDefault(at) is { Stopped: true });
            await writer.CommitAndWaitAsync(new Transaction().Delete(Tables.Cleanups, at), ct);
        }
        finally
        {
            _cleanups.Remove(at);
        }
    }

    private void OnDriversChanged()
    {
        // The probe tells the planner that the resources of a removed driver cannot run here.
        var removed = _lostClasses.Except(drivers.LostAgentClasses).Where(one => drivers.ActiveFor(one) is null);
        foreach (var worker in removed.SelectMany(one => All.Where(worker => AgentClassOf(worker) == one)))
        {
            worker.Reprobe(evenIfFit: true);
        }

        _lostClasses = [.. drivers.LostAgentClasses];
        foreach (var driver in drivers.Drivers.Where(driver => driver.State == V1.DriverState.Active))
        {
            // What a driver reports while it is being activated may arrive before the answer that it is active.
            Verify(driver, driver.Known.Resources.Where(change => change.State == ResourceState.Unspecified));

            // A driver that has just started may bring what was missing.
            var handshake = driver.Handshake!;
            if (_driverInstances.Add(handshake.InstanceId) && handshake.Activation != Activation.Active)
            {
                foreach (var worker in All.Where(worker => handshake.AgentClasses.Contains(AgentClassOf(worker))))
                {
                    worker.Reprobe();
                }
            }
        }
    }

    private string AgentClassOf(ResourceWorker worker) =>
        AgentClass.Of(tracker.Current.DeclarationOf(worker.Name)?.Resource.Agent ?? "");

    private void Verify(DriverConnection driver, IEnumerable<ResourceChange> changes)
    {
        foreach (var change in changes)
        {
            _workers.GetValueOrDefault(change.Resource)?.Verify(change, driver.Handshake!.AgentClasses);
        }
    }
}
