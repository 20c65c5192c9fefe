using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.V1;
using Simulation.Cluster.Administration;
using Simulation.Cluster.Calls;

namespace Simulation.Cluster.Hosts;

/// <summary>
/// A driver of a host, as a model: its agents start and stop what the world knows to be active, its fence device
/// switches the world's power, and its rings hear who is there.
/// </summary>
internal sealed partial class SimulatedDriver : DriverService.DriverServiceBase
{
    private readonly ClusterWorld _world;
    private readonly SimulatedHost _host;
    private readonly HostTime _time;
    private readonly string _instance;
    private readonly List<Watcher> _watchers = [];
    private readonly SimulatedAgents _agents;
    private readonly string _version;
    private ulong _changes;
    private bool _isDraining;

    public SimulatedDriver(ClusterWorld world, SimulatedHost host, DriverKind kind, int start, int wakes = 0)
    {
        Kind = kind;
        _start = start;
        Wakes = wakes;
        (_world, _host, _instance) = (world, host, $"{host.Name}-driver-{start}.{wakes}");
        Socket = $"/run/drivers/{kind.Name}/{start}.sock";
        Process = new SimulatedProcess(world, $"{host.Name}'s driver");
        _time = new HostTime(world, host, Process);
        Rings = new SimulatedRings(world, host, this, _time);
        _agents = new SimulatedAgents(world, host, this, _time);
        _version = $"0.0.{start}";
        var calls = new CallTable();
        DriverService.BindService(calls, this);
        ResourceService.BindService(calls, _agents);
        FencingService.BindService(calls, new SimulatedPowerSwitch(world, this, _time));
        HeartbeatService.BindService(calls, Rings);
        FileService.BindService(calls, new SimulatedFiles(host));
        ArbiterService.BindService(calls, new SimulatedArbiter(world, host, _time));
        Endpoint = new Endpoint(Process, calls);
        kind.Extend?.Invoke(this, _time);
        if (kind.Capabilities.Contains(Capability.Heartbeat))
        {
            Process.Do(Rings.Begin);
        }
    }

    public DriverKind Kind { get; }

    public SimulatedProcess Process { get; }

    public string Socket { get; }

    public Endpoint Endpoint { get; }

    public SimulatedRings Rings { get; }

    public ulong Generation { get; private set; }

    public Activation Activation { get; private set; }

    /// <summary>Refuses who does not hold this instance.</summary>
    public void RequireActive(ulong generation)
    {
        if (_isDraining)
        {
            throw new RpcException(new Status(StatusCode.Unavailable, "it drains"));
        }

        if (Activation != Activation.Active || generation != Generation)
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition, "not the active instance"));
        }
    }

    /// <summary>Notifies the watchers.</summary>
    public void Publish(WatchStateResponse change)
    {
        change.Sequence = ++_changes;
        change.Time = _time.GetUtcNow().ToTimestamp();
        foreach (var watcher in _watchers)
        {
            watcher.News.Enqueue(change);
            watcher.Signal.Set();
        }
    }

    public override Task<HandshakeResponse> Handshake(HandshakeRequest request, ServerCallContext context) =>
        Task.FromResult(new HandshakeResponse
        {
            Name = Kind.Name,
            Version = _version,
            InstanceId = _instance,
            ProtocolVersion = 1,
            Capabilities = { Kind.Capabilities },
            AgentClasses = { Kind.AgentClasses },
            Generation = Generation,
            Activation = Activation,
            CanIdle = Kind.CanIdle,
        });

    public override Task<ActivateResponse> Activate(ActivateRequest request, ServerCallContext context)
    {
        if (request.Generation < Generation)
        {
            throw new RpcException(new Status(StatusCode.Aborted, "another activation won"));
        }

        (Generation, Activation, _isDraining) = (request.Generation, request.Activation, false);
        if (Activation != Activation.Active)
        {
            Rings.Rest();
        }

        return Task.FromResult(new ActivateResponse());
    }

    public override async Task<DrainResponse> Drain(DrainRequest request, ServerCallContext context)
    {
        _isDraining = true;
        while (_agents.UnderWay > 0)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(20), _time, context.CancellationToken);
        }

        return new DrainResponse();
    }

    public override Task<ListAgentsResponse> ListAgents(ListAgentsRequest request, ServerCallContext context) =>
        Task.FromResult(new ListAgentsResponse
        {
            Agents = { ClusterManifest.Resources.Select(resource => $"model:{resource}").Except(_host.Missing)
                .Where(_ => Kind.AgentClasses.Contains("model")) },
        });

    public override Task<GetHealthResponse> GetHealth(GetHealthRequest request, ServerCallContext context) =>
        Task.FromResult(new GetHealthResponse { Health = new Health { State = Health.Types.State.Healthy } });

    public override Task<DescribeAgentResponse> DescribeAgent(
        DescribeAgentRequest request, ServerCallContext context) =>
        _host.Missing.Contains(request.Agent)
            ? throw new RpcException(new Status(StatusCode.NotFound, $"no agent {request.Agent}"))
            : Task.FromResult(new DescribeAgentResponse
            {
                Agent = new Agent
                {
                    Name = request.Agent,
                    Traits = _host.Traits.GetValueOrDefault(request.Agent),
                    Parameters = { _world.Agents is null ? [] : ServiceAgents.Parameters },
                },
            });

    public override async Task WatchState(
        WatchStateRequest request, IServerStreamWriter<WatchStateResponse> responseStream, ServerCallContext context)
    {
        var watcher = new Watcher();
        _watchers.Add(watcher);
        try
        {
            await responseStream.WriteAsync(new WatchStateResponse
            {
                Sequence = _changes,
                Snapshot = new StateSnapshot
                {
                    Health = new Health { State = Health.Types.State.Healthy },
                    Peers = { Rings.Peers },
                },
            });
            while (true)
            {
                await watcher.Signal.WaitAsync(request.BeatInterval.ToTimeSpan(), _time, context.CancellationToken);
                if (watcher.News.Count == 0)
                {
                    await responseStream.WriteAsync(new WatchStateResponse { Sequence = _changes, Beat = new Beat() });
                }

                while (watcher.News.TryDequeue(out var change))
                {
                    await responseStream.WriteAsync(change);
                }
            }
        }
        finally
        {
            _watchers.Remove(watcher);
        }
    }

    private sealed class Watcher
    {
        public Queue<WatchStateResponse> News { get; } = new();

        public Signal Signal { get; } = new();
    }
}
