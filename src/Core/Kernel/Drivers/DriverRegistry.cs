using System.Collections.Immutable;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model.Agents;
using Microkernel.Scheduling;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Kernel.Drivers;

/// <summary>
/// Attaches and detaches drivers as their sockets come and go, and keeps one active instance of each by name.
/// Losing a driver loses nothing that it manages.
/// </summary>
/// <remarks>Any thread may find and use drivers. Swaps, activations and events stay on the kernel's context.</remarks>
internal sealed partial class DriverRegistry(
    IDriverSockets sockets, CoreHandshake core, KernelContext context, InternalErrors errors, Random random,
    TimeProvider time, ILogger<DriverRegistry> logger) : Controller
{
    /// <summary>inotify can lose events when its queue overflows; a slow rescan finds what it missed.</summary>
    private static readonly TimeSpan RescanInterval = TimeSpan.FromSeconds(5);

    private readonly FifoLock _activation = new();
    private readonly Dictionary<string, CancellationTokenSource> _connections = [];
    private ImmutableDictionary<string, DriverQueue> _queues = [];
    private ImmutableHashSet<string> _swapping = [];
    private DriverListing _scanned = new([], [], []);

    /// <summary>Above any generation that an earlier core of this node gave: the epoch is in the upper half.</summary>
    private ulong _lastGeneration = core.CoreEpoch << 32;

    /// <summary>Something about the set of drivers changed.</summary>
    public event Action? Changed;

    /// <summary>An instance was greeted while another one acts.</summary>
    public event Action<DriverConnection>? ObserverGreeted;

    /// <summary>An instance that acts says that something changed.</summary>
    public event Action<DriverConnection, WatchStateResponse>? StateReceived;

    /// <summary>A driver has said how well it is.</summary>
    public event Action? HealthReceived;

    /// <summary>Folder of the drivers' sockets.</summary>
    public string Folder => sockets.Folder;

    /// <summary>Whether the socket of an instance is still there.</summary>
    public bool HasSocket(DriverConnection driver) => _scanned.Sockets.Contains(driver.SocketPath);

    /// <summary>All drivers that are attached or were and whose socket remains, by name.</summary>
    public IReadOnlyList<DriverConnection> Drivers { get; private set; } = [];

    /// <summary>The classes of agents whose driver is installed on this host, but does not work now.</summary>
    public IEnumerable<string> LostAgentClasses => _scanned.AgentClasses.Concat(Drivers.SelectMany(AgentClassesOf))
        .Except(Drivers.Where(driver => driver.State == DriverState.Active).SelectMany(AgentClassesOf))
        .Order(StringComparer.Ordinal);

    public DriverConnection? Find(string name, string instance) =>
        Drivers.FirstOrDefault(driver => driver.Name == name && driver.InstanceName == instance);

    /// <summary>The active driver with a capability; null when there is none.</summary>
    public DriverConnection? Active(Capability capability) => Newest(driver => driver.Has(capability));

    /// <summary>The active instance of a driver; null when there is none.</summary>
    public DriverConnection? Active(string name) => Newest(driver => driver.Name == name);

    /// <summary>The active driver that runs an agent; null when there is none.</summary>
    public DriverConnection? ActiveFor(string agent)
    {
        var agentClass = AgentClass.Of(agent);
        return Newest(driver =>
            driver.Has(Capability.Resources) && driver.Handshake!.AgentClasses.Contains(agentClass));
    }

    /// <summary>The queue of a driver that is or was attached.</summary>
    public DriverQueue QueueOf(string name) => _queues[name];

    /// <summary>Leases the active instance of a driver for one call, when no swap holds it back.</summary>
    /// <param name="find">Finds the instance to call.</param>
    /// <param name="key">Resource or device: never at two instances at once.</param>
    /// <param name="ct">Ends the waiting.</param>
    /// <returns>Null when no driver fits.</returns>
    public Task<DriverLease?> UseAsync(
        Func<DriverRegistry, DriverConnection?> find, string key, CancellationToken ct) =>
        context.InvokeAsync(async () =>
        {
            while (find(this) is { } driver)
            {
                var lease = await QueueOf(driver.Name).EnterAsync(key, driver, ct);
                // While it waited another instance may have become the active one.
                if (find(this) == driver)
                {
                    return lease;
                }

                lease.Dispose();
            }
            return null;
        });

    /// <summary>Gives an instance the right to act, or takes it, under a new generation.</summary>
    public async Task ActivateAsync(DriverConnection driver, Activation activation, CancellationToken ct)
    {
        using var turn = await _activation.EnterAsync(ct);
        await driver.ActivateAsync(++_lastGeneration, activation, ct);
    }

    public bool IsSwapping(string name) => _swapping.Contains(name);

    /// <summary>Runs a swap. No successor is promoted meanwhile, and afterwards one is if no instance acts.</summary>
    public async Task<T> RunSwapAsync<T>(string name, Func<Task<T>> swap)
    {
        Invariant.Holds(context.IsCurrent, "a swap runs on the kernel's context");
        if (IsSwapping(name))
        {
            throw new RpcException(new Status(
                StatusCode.FailedPrecondition, $"a swap of driver {name} is under way: wait for its end"));
        }

        _swapping = _swapping.Add(name);
        try
        {
            return await swap();
        }
        finally
        {
            _swapping = _swapping.Remove(name);
            await PromoteSuccessorAsync(name);
            Raise(Changed, handler => handler());
        }
    }

    /// <summary>Decides whether an instance acts or observes.</summary>
    public async Task OnGreetedAsync(DriverConnection driver, CancellationToken ct)
    {
        Remember(driver);
        using var turn = await _activation.EnterAsync(ct);
        await driver.ActivateAsync(++_lastGeneration, MayAct(driver) ? Activation.Active : Activation.Observer, ct);
        if (driver.State == DriverState.Observer)
        {
            Raise(ObserverGreeted, handler => handler(driver));
        }
    }

    public void OnState(DriverConnection driver, WatchStateResponse message)
    {
        if (driver.State == DriverState.Active)
        {
            Raise(StateReceived, handler => handler(driver, message));
        }

        if ((message.Health ?? message.Snapshot?.Health) is not null)
        {
            HealthReceived?.Invoke();
        }
    }

    public void OnChanged(DriverConnection driver)
    {
        Raise(Changed, handler => handler());
        if (!driver.IsAttached)
        {
            context.Spawn(PromoteSuccessorAsync(driver.Name));
        }
    }

    public override void Watch(Triggers on) => sockets.Changed += Wake;

    /// <summary>Dials new sockets, and forgets the instances that are gone and were replaced or removed.</summary>
    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        // While a driver is lost, time alone changes what is reported of it.
        var hadLost = LostAgentClasses.Any();
        _scanned = await context.OffloadAsync(sockets.Scan);
        var added = _scanned.Sockets.Except(_connections.Keys).ToList().ConvertAll(path => Connect(path, ct));
        var gone = Drivers.Where(driver => !driver.IsAttached && (driver.IsAbandoned || !HasSocket(driver)))
            .Where(driver => Active(driver.Name) is not null || IsRemoved(driver, snapshot)).ToList();
        if (added.Count > 0 || gone.Count > 0 || hadLost || LostAgentClasses.Any())
        {
            gone.ForEach(Disconnect);
            Drivers = [.. Drivers.Except(gone).Concat(added).OrderBy(one => one.Name).ThenBy(one => one.SocketPath)];
            Raise(Changed, handler => handler());
        }

        foreach (var driver in gone.Where(driver => driver.IsAbandoned))
        {
            await context.OffloadAsync(() => sockets.Delete(driver.SocketPath));
        }

        // A mark on a driver that still works would later hide that it has crashed.
        Drivers.Where(driver => driver.IsAttached && HasSocket(driver) && _scanned.Removed.Contains(driver.Name))
            .ToList().ForEach(Remember);
        return RescanInterval;
    }

    private static IEnumerable<string> AgentClassesOf(DriverConnection driver) => driver.Handshake?.AgentClasses ?? [];

    /// <summary>A driver stays missed for as long as one of its resources may be active here.</summary>
    private bool IsRemoved(DriverConnection driver, ClusterSnapshot snapshot) =>
        _scanned.Removed.Contains(driver.Name) && !snapshot.Resources.NotableOn(core.Node)
            .Any(pair => AgentClassesOf(driver).Contains(AgentClass.Of(pair.Value.Agent)));

    private void Remember(DriverConnection driver) =>
        context.Spawn(context.OffloadAsync(() => sockets.Remember(driver.Name, AgentClassesOf(driver))));

    private DriverConnection Connect(string path, CancellationToken ct)
    {
        var driver = new DriverConnection(path, sockets, core, this, context, random, time, logger);
        _queues = _queues.SetItem(driver.Name, _queues.GetValueOrDefault(driver.Name) ?? new DriverQueue(context));
        _connections[path] = CancellationTokenSource.CreateLinkedTokenSource(ct);
        context.Spawn(driver.RunAsync(errors, _connections[path].Token));
        return driver;
    }

    private void Disconnect(DriverConnection driver)
    {
        LogForgotten(logger, driver.Name, driver.SocketPath);
        using var connection = _connections[driver.SocketPath];
        _connections.Remove(driver.SocketPath);
        connection.Cancel();
    }

    /// <summary>A subscriber that fails costs neither the driver its connection nor the others the event.</summary>
    private void Raise<T>(T? handlers, Action<T> call)
        where T : Delegate
    {
        foreach (var handler in Delegate.EnumerateInvocationList(handlers))
        {
            try
            {
                call(handler);
            }
            catch (Exception e)
            {
                errors.Report(nameof(DriverRegistry), e);
            }
        }
    }

    private DriverConnection? Newest(Func<DriverConnection, bool> fits)
    {
        (DriverConnection? Driver, ulong Generation) newest = default;
        foreach (var driver in Drivers)
        {
            // State and generation of one moment: an instance that just became an observer has the highest generation
            // of all.
            var connectionState = driver.Current;
            if (connectionState.State == DriverState.Active && fits(driver)
                && (newest.Driver is null || connectionState.Generation > newest.Generation))
            {
                newest = (driver, connectionState.Generation);
            }
        }
        return newest.Driver;
    }

    /// <summary>
    /// Whether a greeted instance shall act. A restarted core finds several: the one that acts already continues, so
    /// one that does not lets those that were not dialled yet go first.
    /// </summary>
    private bool MayAct(DriverConnection driver)
    {
        var others = Drivers.Where(other => other != driver && other.Name == driver.Name).ToList();
        if (others.Any(other => other.State == DriverState.Active))
        {
            return false;
        }

        return driver.Handshake!.Activation == Activation.Active || others.All(other => other.WasDialled);
    }

    private async Task PromoteSuccessorAsync(string name)
    {
        using var turn = await _activation.EnterAsync(CancellationToken.None);
        var successor = Drivers.Where(driver => driver.Name == name && driver.State == DriverState.Observer)
            .MaxBy(driver => driver.Generation);
        if (successor is null || IsSwapping(name) || Active(name) is not null)
        {
            return;
        }

        try
        {
            await successor.ActivateAsync(++_lastGeneration, Activation.Active, CancellationToken.None);
        }
        catch (RpcException e)
        {
            LogPromotionFailed(logger, name, e.Status.Detail);
        }
    }

    [LoggerMessage(1010, LogLevel.Information, "Driver {Name} at {SocketPath} was replaced or removed",
        EventName = "DriverForgotten")]
    private static partial void LogForgotten(ILogger logger, string name, string socketPath);

    [LoggerMessage(1011, LogLevel.Warning, "No other instance of driver {Name} could be activated: {Reason}",
        EventName = "DriverPromotionFailed")]
    private static partial void LogPromotionFailed(ILogger logger, string name, string reason);
}
