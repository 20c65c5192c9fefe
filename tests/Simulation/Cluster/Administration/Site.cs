using Microkernel.Api.Planning;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Node.V1;
using Simulation.Checks;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;

namespace Simulation.Cluster.Administration;

/// <summary>An administered cluster, as the steps of its administrator share it.</summary>
internal sealed class Site(Script script)
{
    /// <summary>Longer than it takes to notice a fault, and than any agent runs.</summary>
    private const int NoticeMs = 6000, QuietMs = 2500;

    private readonly List<(SimulatedCore Core, Task Answer)> _calls = [];
    private readonly HashSet<SimulatedHost> _retired = [];
    private long _disturbedMs = -NoticeMs;

    public Script Script => script;

    public ClusterWorld World => script.World;

    public Services Services => World.Agents!.Services;

    /// <summary>The hosts that were not taken out of the cluster.</summary>
    public IEnumerable<SimulatedHost> Hosts => World.Hosts.Except(_retired);

    /// <summary>The core that leads; null while none does.</summary>
    public SimulatedCore? Leader => World.Hosts.Select(host => host.Core).FirstOrDefault(core =>
        core is { Raft.Status.IsQuorateLeader: true } && core.Snapshot.Leader?.Term == core.Raft.Status.Term);

    /// <summary>Whether the cluster knows how each host is, and no command and no agent is under way.</summary>
    public bool IsSteady => IsAtRest
        && Hosts.All(host => host.HasPower == IsOnline(Leader!.Snapshot, host) && host.HasPower == Works(host));

    /// <summary>Whether no command and no agent is under way.</summary>
    public bool IsAtRest => World.NowMs - _disturbedMs >= NoticeMs && World.NowMs - World.Truth.LastOrderMs > QuietMs
        && _calls.TrueForAll(call => call.Answer.IsCompleted || !call.Core.Process.IsAlive)
        && Leader is { Snapshot.FenceRequests.IsEmpty: true } leader
        && leader.Get<TransitionPublisher>().UnderWayKeys.All(action => action.Resource.Length == 0);

    public static bool Works(SimulatedHost host) => host.Core is { Raft.Status.HasQuorum: true };

    public static bool IsOnline(ClusterSnapshot snapshot, SimulatedHost host) =>
        snapshot.Members.GetValueOrDefault(host.Name)?.State == MemberState.Online;

    public void Disturbed() => _disturbedMs = World.NowMs;

    public void Wait(int ms, Func<bool>? until = null) => World.RunUntil(World.NowMs + ms, until);

    /// <summary>Gives the cluster a while to become steady; answers whether it did.</summary>
    public bool Settle()
    {
        Wait(300);
        Wait(NoticeMs + QuietMs, () => IsSteady);
        return IsSteady;
    }

    /// <summary>Makes a call, and waits a while for its answer; answers whether it was accepted by then.</summary>
    public bool Ask(SimulatedCore core, Func<Task> call)
    {
        var answer = new TaskCompletionSource<Task>();
        core.Process.Do(() => answer.SetResult(AskAsync(call)));
        var answered = answer.Task.Unwrap();
        _calls.Add((core, answered));
        Wait(NoticeMs, () => answered.IsCompleted);
        return answered.IsCompletedSuccessfully;
    }

    /// <summary>Switches off for good the hosts that the cluster has taken out.</summary>
    public void Retire()
    {
        foreach (var host in Hosts.Where(host => Leader?.Raft.Status is { OutgoingVoters.Count: 0 } status
            && status.Members.All(member => member.Id != host.Id)).ToList())
        {
            _retired.Add(host);
            Script.Break(host);
        }
    }

    /// <summary>What the leader would do.</summary>
    public Microkernel.V1.GetPlanResponse Plan(Microkernel.V1.GetPlanRequest request)
    {
        try
        {
            return Leader!.Get<PlanQuery>().Read(request);
        }
        catch (Grpc.Core.RpcException e) when (request.CalculateSize() == 0)
        {
            throw new ViolationException(Consequences.Rule, $"the planner fails: {e.Message}");
        }
    }

    private async Task AskAsync(Func<Task> call)
    {
        try
        {
            await call();
        }
        catch (Exception e)
        {
            World.Tell("operator", $"refused: {(e as Grpc.Core.RpcException)?.Status.Detail}");
            World.Check(e is Grpc.Core.RpcException or OperationCanceledException, "calls are answered", $"{e}");
            throw;
        }
    }
}
