using Microkernel.Driver;
using Microkernel.Driver.V1;
using Simulation.Cluster.Faults;

namespace Simulation.Cluster.Hosts;

/// <summary>What a host shows of a resource. The drivers' own rule draws the conclusions.</summary>
internal sealed class SimulatedFootprint(ClusterWorld world, SimulatedHost host, string resource) : IFootprint
{
    public RunHistory History { get; set; }

    /// <summary>Whether it has ended after a failed stop, and only a person can tell.</summary>
    public bool NeedsConfirmation => !host.Active.Contains(resource)
        && History is { Stop: StopProgress.Failed, Sighting: Sighting.Started or Sighting.Traceless };

    /// <summary>False after a failed start that left no trace, since nothing can know of that run.</summary>
    public bool HasShownARun => IsPresent() || History.Sighting != Sighting.None;

    public bool IsPresent() =>
        host.Active.Contains(resource) && !(world.Has(Hazards.LostPidFiles) && resource == "mail");

    public Task<string?> FindAsync() => Task.FromResult(IsPresent() ? "its daemon" : null);

    public void Forget() => History = default;

    public async Task<ExecuteResponse> RunAsync(ExecuteRequest request, Func<Task<ExecuteResponse>> act)
    {
        if (world.Misreading.Mistake == PlantedMistake.LaterStopTrusted)
        {
            return await act();
        }

        var operation = new ResourceOperation
        {
            OperationId = request.OperationId,
            Resource = resource,
            Agent = request.Agent,
            Action = request.Action,
            Meta = request.Meta,
            Timeout = request.Timeout.ToTimeSpan(),
        };
        ExecuteResponse? said = null;
        var result = await StopEvidence.RunAsync(operation, this, async () =>
        {
            said = await act();
            return new ResourceResult(said.Outcome, said.State, said.Reason);
        });
        return new(said) { Outcome = result.Outcome, State = result.State, Reason = result.Reason };
    }
}
