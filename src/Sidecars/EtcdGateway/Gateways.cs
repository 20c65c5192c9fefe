using System.Text.Json;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microsoft.Extensions.Hosting;

namespace Microkernel.EtcdGateway;

/// <summary>
/// The gateways that run on this node. A gateway runs as long as it has a note, so the next instance of this sidecar
/// serves it again. Thread-safe.
/// </summary>
internal sealed class Gateways : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, IDisposable> _listeners = [];
    private readonly string _folder;
    private readonly ResourceNotes _notes;
    private readonly LastLeaders _leaders;
    private readonly DriverSetup _setup;
    private readonly Lazy<GrpcChannel> _core;

    public Gateways(string folder, LastLeaders leaders, DriverSetup setup)
    {
        _leaders = leaders;
        _folder = folder;
        _notes = new ResourceNotes(folder);
        _setup = setup;
        _core = new(() => DriverSocketChannel.Open(setup.Session.CoreSocket));
        setup.Session.Deactivated += CloseAll;
    }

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
                var api = new JsonApi(settings, _core.Value, _setup.Time);
                _listeners[resource] = new Listener(api).Start(settings.Port, _setup.Loggers);
            }

            return settings;
        }
    }

    /// <summary>Returns the running gateways that serve another prefix on the same port.</summary>
    public IEnumerable<string> RivalsOf(GatewaySettings settings) => _notes.Resources.Where(
        resource => Find(resource) is { } other && other.Port == settings.Port && other.Prefix != settings.Prefix);

    public void Save(string resource, GatewaySettings settings)
    {
        Directory.CreateDirectory(_folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        _notes.Write(resource, JsonSerializer.Serialize(settings, SettingsJson.Default.GatewaySettings));
    }

    public void Remove(string resource)
    {
        lock (_lock)
        {
            _notes.Remove(resource);
            _listeners.Remove(resource, out var listener);
            listener?.Dispose();
            Score(resource, "");
            _setup.State.Publish(ResourceProblem.Attribute(resource, null));
            _setup.State.Publish(LastLeaders.Attribute(resource, null));
        }
    }

    /// <summary>Reads a leader key from this node's copy of the store; null if there is no such key.</summary>
    /// <exception cref="RpcException">The core does not answer.</exception>
    public async Task<LastLeader?> ReadAsync(string key, CancellationToken ct)
    {
        var found = await new KV.KVClient(_core.Value).RangeAsync(
            new RangeRequest { Key = ByteString.CopyFromUtf8(key), Serializable = true }, OptionsOf(ct));
        return found.Kvs is [var pair] ? new(found.Header.RaftTerm, pair.ModRevision, pair.Value.ToStringUtf8()) : null;
    }

    /// <inheritdoc cref="PrefixHistory.ResumeAsync"/>
    public Task ResumeAsync(GatewaySettings settings, string leader, CancellationToken ct) =>
        new PrefixHistory(settings, _core.Value).ResumeAsync(leader, OptionsOf(ct));

    public override void Dispose()
    {
        CloseAll();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, _setup.Time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            foreach (var resource in _setup.Session.IsActive ? _notes.Resources : [])
            {
                await FollowStoreAsync(resource, stoppingToken);
            }
        }
    }

    private async Task FollowStoreAsync(string resource, CancellationToken ct)
    {
        try
        {
            if (Serve(resource) is not { } settings)
            {
                return;
            }

            var isHeld = await new PrefixHistory(settings, _core.Value).IsHeldAsync(OptionsOf(ct));
            var leader = settings.LeaderKey is not { } key ? null
                : isHeld ? _leaders.Of(resource)
                : await ReadAsync(key, ct);
            lock (_lock)
            {
                if (_listeners.ContainsKey(resource))
                {
                    Report(resource, settings, leader, isHeld);
                }
            }

            if (leader is not null)
            {
                _leaders.Remember(resource, leader);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or RpcException)
        {
            // The next monitor reports a port that stays taken, and a core that restarts changes no role.
        }
    }

    private void Report(string resource, GatewaySettings settings, LastLeader? leader, bool isHeld)
    {
        _setup.State.Publish(LastLeaders.Attribute(resource, isHeld ? leader : null));
        _setup.State.Publish(ResourceProblem.Attribute(resource, isHeld ? HeldProblem(resource) : null));
        if (settings.LeaderKey is not null)
        {
            // A primary that has outlasted the restore keeps its address.
            var leads = leader?.Name == _setup.Session.Node && (!isHeld || settings.IsPromoted);
            Score(resource, leads ? "INFINITY" : "-INFINITY");
        }
    }

    private static ResourceProblem HeldProblem(string resource) => new(
        "MK-GATEWAY-HELD",
        $"{resource} serves no keys, because they are from before a restore or recovery and may name an old primary.",
        $"Find the member that has the newest data, and run: mkctl gateway resume {resource} --leader NODE")
    { IsCritical = true };

    private CallOptions OptionsOf(CancellationToken ct) =>
        new(deadline: (_setup.Time.GetUtcNow() + Patience).UtcDateTime, cancellationToken: ct);

    private GatewaySettings? Find(string resource) => _notes.Find(resource) is { } note
        ? JsonSerializer.Deserialize(note, SettingsJson.Default.GatewaySettings)
        : null;

    private void Score(string resource, string value) =>
        _setup.State.Publish(new AttributeChange { Name = $"promotion:{resource}", Value = value });

    private void CloseAll()
    {
        lock (_lock)
        {
            foreach (var listener in _listeners.Values)
            {
                listener.Dispose();
            }

            _listeners.Clear();
        }
    }
}
