using System.Collections.Concurrent;
using System.Text.Json;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.EtcdGateway.Patroni;
using Microsoft.Extensions.Hosting;

namespace Microkernel.EtcdGateway;

/// <summary>
/// The gateways that run on this node. A gateway runs as long as it has a note, so the next instance of this sidecar
/// serves it again. Thread-safe.
/// </summary>
internal sealed class Gateways : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, IDisposable> _listeners = [];
    private readonly ConcurrentDictionary<string, MemberWatch> _members = [];
    private readonly ConcurrentDictionary<string, MemberChores> _chores = [];
    private readonly SemaphoreSlim _reporting = new(1);
    private readonly OffHosts _off = new();
    private readonly string _folder;
    private readonly ResourceNotes _notes;
    private readonly LastLeaders _leaders;
    private readonly LeaseHolders _holders;
    private readonly DriverSetup _setup;

    public Gateways(string folder, LastLeaders leaders, DriverSetup setup)
    {
        _leaders = leaders;
        _folder = folder;
        _notes = new ResourceNotes(folder);
        _setup = setup;
        Core = new CoreLink(setup);
        _holders = new LeaseHolders(Core, _off, setup);
        setup.Session.Deactivated += CloseAll;
    }

    public CoreLink Core { get; }

    public bool AnyRuns => _notes.Resources.Count > 0;

    /// <summary>Returns a gateway's settings, or null if it is stopped. The active instance then listens.</summary>
    /// <exception cref="IOException">Its port is taken.</exception>
    public GatewaySettings? Serve(string resource)
    {
        lock (_lock)
        {
            if (Find(resource) is not { } settings)
            {
                return null;
            }

            if (_setup.Session.IsActive && !_listeners.ContainsKey(resource))
            {
                var api = new JsonApi(settings, Core.Channel, _holders, _setup.Time);
                _listeners[resource] = new Listener(api).Start(settings.Port, _setup.Loggers);
            }

            return settings;
        }
    }

    /// <inheritdoc cref="MemberWatch.IsAbandoned"/>
    public bool HasAbandonedPrimary(string resource) => _members.GetValueOrDefault(resource) is { IsAbandoned: true };

    public MemberChores ChoresOf(string resource) =>
        _chores.GetOrAdd(resource, _ => new(resource, _setup.Session.Node, Core, _setup.Time));

    /// <summary>Returns the running gateways that serve another prefix on the same port.</summary>
    public IEnumerable<string> RivalsOf(GatewaySettings settings) => _notes.Resources.Where(
        resource => Find(resource) is { } other && other.Port == settings.Port && other.Prefix != settings.Prefix);

    /// <summary>Other credentials end all connections, so that no watch outlives its password.</summary>
    public void Save(string resource, GatewaySettings settings)
    {
        Directory.CreateDirectory(_folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        lock (_lock)
        {
            if (Find(resource) is { } before && before with { IsPromoted = settings.IsPromoted } != settings)
            {
                Close(resource);
            }

            _notes.Write(resource, JsonSerializer.Serialize(settings, SettingsJson.Default.GatewaySettings));
        }
    }

    public void Remove(string resource)
    {
        lock (_lock)
        {
            _notes.Remove(resource);
            _members.TryRemove(resource, out _);
            _chores.TryRemove(resource, out _);
            Close(resource);
            Publish(resource, new GatewayReport(""));
        }
    }

    /// <summary>Reads a gateway's keys, and reports and acts on them.</summary>
    public async Task FollowStoreAsync(string resource, CancellationToken ct)
    {
        await _reporting.WaitAsync(ct);
        try
        {
            if (Serve(resource) is not { } settings)
            {
                return;
            }

            var now = await Election.ReadAsync(settings, Core, ct);
            lock (_lock)
            {
                if (_listeners.ContainsKey(resource) && ReportOf(resource, settings, now) is { } report)
                {
                    Publish(resource, report with { Problem = report.Problem ?? ChoresOf(resource).Problem });
                }
            }

            if (settings.LeaderKey is not null && now is { IsHeld: false, LastLeader: { } leader })
            {
                _leaders.Remember(resource, leader);
            }

            if (!now.IsHeld)
            {
                await _holders.ReconcileAsync(settings, now, ct);
            }

            if (now is { IsHeld: false, Patroni.Exist: true })
            {
                await ChoresOf(resource).DoAsync(now, ct);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or RpcException)
        {
            // The next monitor reports a port that stays taken, and a core that restarts changes no role.
        }
        finally
        {
            _reporting.Release();
        }
    }

    public override void Dispose()
    {
        CloseAll();
        _reporting.Dispose();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var following = Task.CompletedTask;
        using var timer = new PeriodicTimer(Interval, _setup.Time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            foreach (var resource in _setup.Session.IsActive ? _notes.Resources : [])
            {
                if (following.IsCompleted)
                {
                    following = _off.FollowAsync(Core.Channel, () => AnyRuns, stoppingToken);
                }

                await FollowStoreAsync(resource, stoppingToken);
            }
        }
    }

    private GatewayReport? ReportOf(string resource, GatewaySettings settings, Election now)
    {
        var node = _setup.Session.Node;
        var member = _members.GetOrAdd(resource, _ => new(resource, node, _setup.Time));
        if (now.IsHeld)
        {
            member.NoteOutage();
            return GatewayReport.OfHeld(
                resource, settings, settings.LeaderKey is null ? null : _leaders.Of(resource), node);
        }

        if (settings.LeaderKey is not { } key)
        {
            return new GatewayReport("");
        }

        return now.Patroni.Exist
            ? member.Report(now.Patroni, settings.IsPromoted, _holders.SilenceOf(now.LeaseOf(node)))
            : GatewayReport.OfKey(key, now.LastLeader, node);
    }

    /// <summary>A restored configuration may keep the gateway stopped on the very host that led last.</summary>
    public void ReportLastLeader(string resource)
    {
        lock (_lock)
        {
            _setup.State.Publish(LastLeaders.Attribute(resource, _leaders.Of(resource)));
        }
    }

    private void Publish(string resource, GatewayReport report) =>
        Array.ForEach(report.AttributesOf(resource), _setup.State.Publish);

    private GatewaySettings? Find(string resource) => _notes.Find(resource) is { } note
        ? JsonSerializer.Deserialize(note, SettingsJson.Default.GatewaySettings)
        : null;

    private void Close(string resource)
    {
        _listeners.Remove(resource, out var listener);
        listener?.Dispose();
    }

    private void CloseAll()
    {
        lock (_lock)
        {
            _listeners.Keys.ToList().ForEach(Close);
        }
    }
}
