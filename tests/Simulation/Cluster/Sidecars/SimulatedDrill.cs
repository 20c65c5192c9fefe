using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.V1;
using Simulation.Cluster.Hosts;

namespace Simulation.Cluster.Sidecars;

/// <summary>A host's drill sidecar: it finds nothing, and runs each command once for each id and boot.</summary>
internal sealed class SimulatedDrill(ClusterWorld world, SimulatedHost host) : DrillService.DrillServiceBase
{
    private readonly Dictionary<(int Boot, string Id), int?> _exitCodes = [];

    /// <summary>The last word of each command that was started.</summary>
    public List<string> Started { get; } = [];

    public override Task<RunDrillResponse> RunDrill(RunDrillRequest request, ServerCallContext context)
    {
        var report = new DrillReport { Took = new Duration(), Time = new Timestamp(), Interval = new Duration() };
        report.Losses.Add(world.Hosts.Select(one => new DrillLoss { Node = one.Name }));
        return Task.FromResult(new RunDrillResponse { Report = report });
    }

    public override Task<StartHostCommandResponse> StartHostCommand(
        StartHostCommandRequest request, ServerCallContext context)
    {
        var (key, word) = ((host.Boots, request.Id), request.Command[^1]);
        if (_exitCodes.TryAdd(key, null))
        {
            world.Check(host.Active.Count == 0, "only an empty host is patched", $"{host.Name} runs {word}");
            Started.Add(word);
            host.After(3000, word == "reboot" ? Reboot : () => _exitCodes[key] = word == "false" ? 1 : 0);
        }

        return Task.FromResult(new StartHostCommandResponse());
    }

    public override Task<GetHostCommandResponse> GetHostCommand(
        GetHostCommandRequest request, ServerCallContext context)
    {
        var isStarted = _exitCodes.TryGetValue((host.Boots, request.Id), out var exitCode);
        var response = new GetHostCommandResponse { BootId = $"{host.Boots}", Started = isStarted };
        if (exitCode is { } code)
        {
            response.ExitCode = code;
        }

        return Task.FromResult(response);
    }

    private void Reboot()
    {
        host.PowerOff("it reboots");
        host.PowerOn();
    }
}
