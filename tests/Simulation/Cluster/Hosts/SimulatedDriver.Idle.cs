using Grpc.Core;
using Microkernel.Driver.V1;

namespace Simulation.Cluster.Hosts;

// An idle driver's program has ended, and a shell waits in its process. When the core closes the line, the program
// starts again on the same socket, and remembers nothing.
internal sealed partial class SimulatedDriver
{
    private const int StopMsMax = 300;
    private const int StartMsMax = 1000;

    private readonly int _start;
    private SimulatedIdleLine? _line;

    /// <summary>How often its process has started the program again.</summary>
    public int Wakes { get; }

    public bool IsIdle => _line is not null && !Process.IsAlive;

    /// <summary>How much longer than usual its program takes to start again.</summary>
    public int WakeDelayMs { get; set; }

    /// <summary>Whether it stops before it has answered that it becomes idle.</summary>
    public bool LosesIdleAnswer { get; set; }

    /// <summary>Ends its process, whether the program or the shell runs there.</summary>
    public void Kill()
    {
        Process.End();
        _line?.Exit();
    }

    public override async Task<IdleResponse> Idle(IdleRequest request, ServerCallContext context)
    {
        RequireActive(request.DriverGeneration);
        if (_agents.UnderWay > 0 || (Kind == DriverKind.Agents && _host.Active.Count > 0))
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition, "a resource may be active"));
        }

        var line = _host.Core?.Sockets.IdleLines.GetValueOrDefault(Socket);
        if (line is null || !line.TryConnect(StartLater))
        {
            throw new RpcException(new Status(StatusCode.Unavailable, "the core does not listen"));
        }

        _line = line;
        _isDraining = true;
        _host.After(_world.Random.Next(StopMsMax), () =>
        {
            _world.Tell(_host.Name, $"{Socket} is idle");
            Process.End();
            _host.Core?.Sockets.Delete(Socket);
        });
        if (LosesIdleAnswer)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(StopMsMax), _time);
        }

        return new IdleResponse();
    }

    private void StartLater() => _host.After(StopMsMax + _world.Random.Next(StartMsMax) + WakeDelayMs, () =>
    {
        var index = _host.Drivers.IndexOf(this);
        if (index >= 0)
        {
            _world.Tell(_host.Name, $"{Socket} is woken");
            _host.Drivers[index] = new SimulatedDriver(_world, _host, Kind, _start, Wakes + 1);
            _host.Drivers[index].Process.DelayMsMax = _host.DelayMsMax;
            _host.Core?.Sockets.Look();
        }
    });
}
