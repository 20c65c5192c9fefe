using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microsoft.Extensions.Logging;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Tells the core that the state of a resource is not known when something of it goes: a process, a unit, an address or
/// a mount. The core then runs its monitor, if it has one that is due. Only the agent judges, so a wrong guess costs
/// one monitor. A monitor that meets a <see cref="Disturbance"/> waits for its end.
/// </summary>
/// <remarks>
/// A resource is watched from its first monitor, which follows each start, until its stop begins. A unit is also
/// watched while it is stopped. Each is reported once between two monitors, however many events there are. Thread-safe.
/// </remarks>
internal sealed partial class FailureWatch : IDisposable
{
    private static readonly TimeSpan SearchPatience = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, WatchedResource> _resources = new(StringComparer.Ordinal);
    private readonly DriverSetup _setup;
    private readonly DaemonNotes _notes;
    private readonly Footprints _footprints;
    private readonly HostEvents _host;
    private readonly ILogger _logger;
    private bool _isActive;

    /// <param name="folder">Keeps the daemons of each resource for the next instance of the driver.</param>
    /// <param name="bus">Where systemd is found.</param>
    /// <param name="setup">The driver's state and session.</param>
    public FailureWatch(string folder, SystemdBus bus, DriverSetup setup)
    {
        (_setup, _notes) = (setup, new DaemonNotes(new ResourceNotes(folder)));
        _footprints = new Footprints(new ResourceNotes(Path.Combine(folder, "footprints")));
        _logger = setup.Loggers.CreateLogger<FailureWatch>();
        _host = new HostEvents(bus, Report, OnAddressLost, problem => LogNotWatched(_logger, problem));
        setup.Session.Activated += TakeOver;
        setup.Session.Deactivated += LetGo;
    }

    /// <summary>Carries out an action, and learns from it whether and how the resource is to be watched.</summary>
    /// <param name="operation">The action.</param>
    /// <param name="act">Calls the agent.</param>
    /// <param name="unit">The unit that the resource is; systemd then knows its processes.</param>
    /// <param name="start">Calls the agent's start, to put back what the restart of an interface has removed.</param>
    /// <param name="scriptUnit">The unit that systemd may run an init script as.</param>
    public async Task<ResourceResult> RunAsync(
        ResourceOperation operation, Func<Task<ResourceResult>> act, SystemdUnit? unit = null, Func<Task>? start = null,
        SystemdUnit? scriptUnit = null)
    {
        if (!_setup.Session.IsActive || operation.Action == ResourceAction.Notify)
        {
            return await act();
        }

        if (operation.Action == ResourceAction.Stop && unit is null
            && Find(operation.Resource) is { IsSearched: false } unmonitored && unmonitored.Change != Period.Never)
        {
            await SearchAsync(
                unmonitored, search => search.Daemons(unmonitored.Change, unmonitored.Inherited, operation));
        }

        if (operation.Action is ResourceAction.Stop or ResourceAction.MigrateTo || IsStopped(operation.Resource))
        {
            Forget(operation.Resource);
        }

        Task<ResourceResult> LearnAsync() => operation.Action switch
        {
            ResourceAction.Stop or ResourceAction.MigrateTo => act(),
            ResourceAction.Monitor => MonitorAsync(operation, () => LookAsync(operation, act, unit, start), unit),
            _ => ChangeAsync(operation, act),
        };
        var result = await _footprints.RunAsync(operation, unit ?? scriptUnit, isScript: unit is null, LearnAsync);
        if (unit is not null && result is { State: ResourceState.Stopped, Outcome: Outcome.Ok or Outcome.NotRunning })
        {
            var resource = await WatchStoppedAsync(operation.Resource, unit);
            if (await unit.HasBegunAsync(SearchPatience))
            {
                Report(resource, $"{unit.Name} was started before it was watched");
            }
        }

        return result;
    }

    public void Dispose()
    {
        LetGo();
        _host.Dispose();
    }

    private async Task<ResourceResult> ChangeAsync(ResourceOperation operation, Func<Task<ResourceResult>> act)
    {
        var resource = Add(operation.Resource);
        lock (_lock)
        {
            resource.Change = new Period(HostProcess.Now, long.MaxValue);
            resource.WasRunning = false;
        }

        try
        {
            var result = await act();
            return result.Outcome == Outcome.Failed && Disturbance.IsOfNetwork(operation.Agent)
                ? await Disturbance.OutlastAsync(operation, result, act, _setup.Time)
                : result;
        }
        finally
        {
            lock (_lock)
            {
                (resource.Change, resource.IsSearched) = (resource.Change with { Until = HostProcess.Now }, false);
            }

            Save(resource);
        }
    }

    private async Task<ResourceResult> MonitorAsync(
        ResourceOperation operation, Func<Task<ResourceResult>> act, SystemdUnit? unit)
    {
        WatchedResource? resource;
        List<HostProcess> ended = [];
        lock (_lock)
        {
            if (_resources.TryGetValue(operation.Resource, out resource))
            {
                (resource.IsReported, ended, resource.Ended) = (false, resource.Ended, []);
            }
        }

        // Before the agent looks, so that no failure falls between the two. Most probes find nothing, and cost nothing
        // here.
        if (resource is not null)
        {
            await WatchAsync(resource, operation, unit);
        }

        var result = await act();
        if (result.State == ResourceState.Stopped && resource is not null)
        {
            Forget(operation.Resource);
        }

        if (result.State is not (ResourceState.Started or ResourceState.Promoted))
        {
            return result;
        }

        resource ??= Add(operation.Resource);
        resource.WasRunning = true;
        await WatchAsync(resource, operation, unit);
        if (ended.Count == 0)
        {
            return result;
        }

        await SearchAsync(resource, search => search.Successors(ended));
        // An agent that asks libvirt or a container engine gets the old answer for a moment.
        Report(
            resource,
            $"{ended[0].Name} (process {ended[0].Key.Id}) has ended, and the first monitor since found no failure");
        return result;
    }

    private async Task WatchAsync(WatchedResource resource, ResourceOperation operation, SystemdUnit? unit)
    {
        var subjects = unit is null ? Subject.Of(operation.Parameters) : [.. unit.Names.Select(Subject.Unit)];
        bool isSearched;
        lock (_lock)
        {
            resource.Subjects = unit is null ? subjects : [.. resource.Subjects, .. subjects];
            (isSearched, resource.IsSearched) = (resource.IsSearched, true);
        }
        await _host.ListenAsync(subjects);
        if (!isSearched)
        {
            await SearchAsync(
                resource, search => unit is null ? search.Daemons(resource.Change, resource.Inherited, operation) : []);
        }
    }

    /// <summary>A pid file may lie on a disk that hangs: the monitor then continues without the search.</summary>
    private async Task SearchAsync(WatchedResource resource, Func<DaemonSearch, IEnumerable<HostProcess>> find) =>
        await Task.Run(() => Search(resource, find)).WaitAsync(SearchPatience)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private void Search(WatchedResource resource, Func<DaemonSearch, IEnumerable<HostProcess>> find)
    {
        List<Period> others;
        lock (_lock)
        {
            others = [.. _resources.Values.Where(other => other != resource).Select(other => other.Change)];
        }

        var found = find(new DaemonSearch(resource.Name, others)).ToList();
        _footprints.Add(resource.Name, found);
        foreach (var process in found)
        {
            lock (_lock)
            {
                if (resource.Daemons.Count >= WatchedResource.DaemonsMax || !resource.Daemons.Add(process.Key))
                {
                    continue;
                }
            }

            _ = FollowAsync(resource, process);
        }
        Save(resource);
    }

    private async Task FollowAsync(WatchedResource resource, HostProcess process)
    {
        int? status;
        try
        {
            status = await ProcessEvents.WaitForStatusAsync(process.Key, resource.Forgotten);
        }
        catch (IOException e)
        {
            LogNotWatched(_logger, $"{process} of {resource.Name}: {e.Message}");
            return;
        }
        lock (_lock)
        {
            resource.Daemons.Remove(process.Key);
            resource.Ended.Add(process);
            resource.Signs |= Disturbance.SignOf(status);
        }
        Report(resource, $"{process.Name} (process {process.Key.Id}) has ended");
    }

    private void Report(Func<Subject, bool> isAffected, string what)
    {
        lock (_lock)
        {
            foreach (var resource in _resources.Values.Where(resource => resource.Subjects.Any(isAffected)))
            {
                Report(resource, what);
            }
        }
    }

    private void Report(WatchedResource resource, string what)
    {
        what = PrintableText.Of(what);
        lock (_lock)
        {
            if (resource.IsReported || resource.Forgotten.IsCancellationRequested)
            {
                return;
            }

            resource.IsReported = true;
            _setup.State.Publish(new ResourceChange { Resource = resource.Name, Reason = what });
        }
        LogReported(_logger, resource.Name, what);
    }

    private WatchedResource? Find(string name)
    {
        lock (_lock)
        {
            return _resources.GetValueOrDefault(name);
        }
    }

    private WatchedResource Add(string name)
    {
        lock (_lock)
        {
            return _resources.TryGetValue(name, out var known) ? known : _resources[name] = new WatchedResource(name);
        }
    }

    private void Forget(string name)
    {
        lock (_lock)
        {
            if (_resources.Remove(name, out var resource))
            {
                resource.Dispose();
            }
        }

        _notes.Remove(name);
    }

    private void Save(WatchedResource resource)
    {
        lock (_lock)
        {
            if (!resource.Forgotten.IsCancellationRequested)
            {
                _notes.Write(
                    resource.Name, resource.Change, resource.Daemons.Count > 0 ? resource.Daemons : resource.Inherited);
            }
        }
    }

    /// <summary>
    /// Has all that an earlier instance watched monitored: it may have failed meanwhile, and is watched from then on.
    /// </summary>
    private void TakeOver()
    {
        lock (_lock)
        {
            if (_isActive)
            {
                return;
            }

            _isActive = true;
            foreach (var (name, change, daemons) in _notes.Read())
            {
                var resource = Add(name);
                (resource.Change, resource.Inherited) = (change, daemons);
                Report(resource, "another instance of the driver watched it until now");
            }
        }
    }

    private void LetGo()
    {
        lock (_lock)
        {
            _isActive = false;
            foreach (var resource in _resources.Values)
            {
                resource.Dispose();
            }

            _resources.Clear();
        }
    }

    [LoggerMessage(
        301, LogLevel.Information, "{Resource} should be monitored now: {What}", EventName = "MonitorRequested")]
    private static partial void LogReported(ILogger logger, string resource, string what);

    [LoggerMessage(
        302, LogLevel.Warning, "Only recurring monitors will notice a failure of {What}", EventName = "NotWatched")]
    private static partial void LogNotWatched(ILogger logger, string what);
}
