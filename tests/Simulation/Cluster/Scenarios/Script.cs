using System.Runtime.CompilerServices;
using Grpc.Core;
using Microkernel.Api.Objects;
using Microkernel.Api.StatusReporting;
using Microkernel.Model;
using Microkernel.V1;
using Simulation.Checks;
using Simulation.Cluster.Calls;
using Simulation.Cluster.Hosts;
using Object = Microkernel.V1.Object;

namespace Simulation.Cluster.Scenarios;

/// <summary>The words of scenarios. Time passes only in them, and the world's checks hold all the while.</summary>
internal sealed class Script(ClusterWorld world)
{
    private const int AskSeconds = 120;

    public ClusterWorld World => world;

    public static ServerCallContext Call => new CallContext("operator", CancellationToken.None);

    /// <summary>The host that leads.</summary>
    public SimulatedHost Leader => world.Hosts.First(host => host.Core is { Raft.Status.IsQuorateLeader: true });

    /// <summary>Whether everything is active somewhere.</summary>
    public bool AllRuns =>
        ClusterManifest.Once.All(resource => world.Hosts.Any(host => host.Active.Contains(resource)));

    /// <summary>Whether everything runs, as many hosts vote as should, and each has a replica.</summary>
    public bool IsWhole => AllRuns && world.Hosts.All(host =>
        host.Core?.Raft.Status is { HasQuorum: true, OutgoingVoters.Count: 0 } status
        && (status.MayTakeOver || !status.Voters.Contains(status.Id))
        && status.Voters.Count == world.Hosts.Count switch { 6 => 5, > 7 => 7, var all => all }
        && (host.IsWitness || host.Active.Contains(ClusterManifest.Replica)));

    public static bool RunsAll(SimulatedHost host) => ClusterManifest.Once.All(host.Active.Contains);

    /// <summary>What <c>mkctl status</c> says on a host.</summary>
    public static GetStatusResponse Status(SimulatedHost host) =>
        host.Core!.Get<StatusBuilder>().Build(host.Core.Get<LocalStatus>().Read());

    /// <summary>Whether <c>mkctl node down --wait --force</c> ends on a host.</summary>
    public static bool IsDown(SimulatedHost host) => host.HasPower
        && Status(host).Nodes.Any(node => node.Name == host.Name && (node.MayPowerOff || node.NeededForQuorum));

    public static bool Reports(SimulatedHost host, string code) =>
        host.Core is not null && Status(host).Problems.Any(problem => problem.Code == code);

    public static void Expect(bool holds, [CallerArgumentExpression(nameof(holds))] string what = "") =>
        SafetyOracle.Check(holds, "the scenario", $"not so: {what}");

    public static bool IsRefused(Action call)
    {
        try
        {
            call();
            return false;
        }
        catch (RpcException e) when (e.StatusCode is StatusCode.InvalidArgument or StatusCode.FailedPrecondition)
        {
            return true;
        }
    }

    /// <summary>Takes a host's power, and it stays off until it is repaired.</summary>
    public static void Break(SimulatedHost host)
    {
        host.IsBroken = true;
        host.PowerOff("it breaks");
    }

    /// <summary>Switches a host on and waits for its core.</summary>
    public void Repair(SimulatedHost host)
    {
        (host.IsBroken, host.IsCoreBroken) = (false, false);
        host.PowerOn();
        Within(20, () => host.Core is not null);
    }

    /// <summary>Cuts the network between a host and all others.</summary>
    public void Isolate(SimulatedHost host)
    {
        world.Harm.Troubled(host);
        foreach (var other in world.Hosts.Where(other => other != host))
        {
            world.Consensus.Network.Cut(host.Id, other.Id);
            world.Consensus.Network.Cut(other.Id, host.Id);
        }
    }

    /// <summary>Cuts the network between some hosts and the others.</summary>
    public void Partition(IReadOnlyCollection<SimulatedHost> side)
    {
        world.Tell("world", $"{string.Join(", ", side.Select(host => host.Name))} are cut from the others");
        world.Harm.ExcuseAll();
        world.Harm.Changed();
        foreach (var (one, other) in from one in side from other in world.Hosts.Except(side) select (one, other))
        {
            world.Consensus.Network.Cut(one.Id, other.Id);
            world.Consensus.Network.Cut(other.Id, one.Id);
        }
    }

    public void Heal() => world.Consensus.Network.HealAll();

    /// <summary>Waits until the cluster is whole and has given no order for a while.</summary>
    public void Settle() => Within(180, () => IsWhole && world.NowMs - world.Truth.LastOrderMs > 3000);

    /// <summary>Settles for long enough that each later stop and fencing needs a cause of its own.</summary>
    public void Rest()
    {
        Within(400, () => IsWhole && world.NowMs - world.Truth.LastOrderMs > 12_000
            && world.Hosts.All(host => host.Programs.IsIdle && host.Core!.Snapshot.FenceRequests.IsEmpty));
        world.Harm.AtRest();
    }

    /// <summary>Moves every host's time of day ahead.</summary>
    public void LetDaysPass(int days)
    {
        world.Tell("world", $"{days} days pass");
        foreach (var host in world.Hosts)
        {
            host.ClockOffset += TimeSpan.FromDays(days);
        }
    }

    public void Wait(int seconds) => world.RunUntil(world.NowMs + (seconds * 1000L), null);

    /// <summary>Asks the leader, and the next one where a core ends or no leader answers, until it is done.</summary>
    public void Insist(string what, Func<SimulatedCore, Task> ask)
    {
        world.Tell("operator", what);
        for (var attempt = 0; attempt < AskSeconds; attempt++, Wait(1))
        {
            if (world.Hosts.Select(host => host.Core)
                .FirstOrDefault(core => core is { Raft.Status.IsQuorateLeader: true }) is not { } core)
            {
                continue;
            }

            Task? answer = null;
            core.Process.Do(() => answer = ask(core));
            Within(AskSeconds, () => answer is { IsCompleted: true } || !core.Process.IsAlive, what);
            if (answer is { IsCompletedSuccessfully: true })
            {
                return;
            }

            world.Tell("operator", $"{what}: {answer?.Exception?.InnerException?.Message}");
        }

        Expect(false, $"the operator {what}");
    }

    /// <summary>Changes a declared object, on whichever core takes it.</summary>
    public void Change(Object.SpecOneofCase kind, string name, Action<Object> change, bool force = false) =>
        Insist($"changes {name}", async core =>
        {
            var found = core.Snapshot.Find(kind, name)?.Clone()
                ?? throw new RpcException(new Grpc.Core.Status(StatusCode.NotFound, name));
            change(found);
            world.Tell("operator", $"{name} is to be {found.Spec()}");
            await core.Get<ObjectWriter>()
                .ApplyAsync(new() { Objects = { found }, Force = force }, audit: null, core.Process.Ended);
        });

    /// <summary>The host that a resource is active on.</summary>
    public SimulatedHost PlaceOf(string resource) => world.Hosts.Single(host => host.Active.Contains(resource));

    public void Within(int seconds, Func<bool> holds, [CallerArgumentExpression(nameof(holds))] string what = "")
    {
        world.RunUntil(world.NowMs + (seconds * 1000L), holds);
        SafetyOracle.Check(holds(), "the scenario", $"not within {seconds} s: {what}");
    }

    public void Throughout(int seconds, Func<bool> holds, [CallerArgumentExpression(nameof(holds))] string what = "")
    {
        world.RunUntil(world.NowMs + (seconds * 1000L), () => !holds());
        SafetyOracle.Check(holds(), "the scenario", $"not for {seconds} s: {what}");
    }

    /// <summary>Asks a host's core as an operator does, and waits for the answer.</summary>
    /// <exception cref="RpcException">It refuses.</exception>
    public T Ask<T>(
        SimulatedHost host, Func<SimulatedCore, Task<T>> ask, [CallerArgumentExpression(nameof(ask))] string what = "")
    {
        world.Tell("operator", $"on {host.Name}: {what}");
        Task<T>? answer = null;
        host.Core!.Process.Do(() => answer = ask(host.Core));
        Within(AskSeconds, () => answer is { IsCompleted: true }, what);
        return answer!.GetAwaiter().GetResult();
    }

    /// <summary>Changes a declared object.</summary>
    public void Change(SimulatedHost host, Object.SpecOneofCase kind, string name, Action<Object> change)
    {
        var found = host.Core!.Snapshot.Find(kind, name)!.Clone();
        change(found);
        found.Metadata.Revision = 0;
        found.Metadata.EndedHolds.Add(Holds.Unset(found));
        Ask(host, core => core.Get<ObjectWriter>()
            .ApplyAsync(new() { Objects = { found } }, audit: null, core.Process.Ended), $"changes {name}");
    }

    public void ChangeCluster(SimulatedHost host, Action<ClusterSpec> change) =>
        Change(host, Object.SpecOneofCase.Cluster, "cluster", found => change(found.Cluster));

    /// <summary><c>mkctl recover</c>, by an operator who has seen that all others are off.</summary>
    public RecoverResponse Recover(SimulatedHost host)
    {
        // Looking takes longer than heartbeats are believed.
        world.RunUntil(world.NowMs + 2000, null);
        foreach (var other in world.Hosts.Where(other => other != host))
        {
            Expect(!other.HasPower);
            world.Truth.Proven(other);
        }

        return Ask(host, core => core.Operations.Recover(new RecoverRequest(), Call));
    }

    public void SetLeave(SimulatedHost host, bool leave) =>
        Ask(host, core => core.Operations.SetLeave(new SetLeaveRequest { Node = host.Name, Leave = leave }, Call));

    /// <summary>What the service manager does: <c>mkctl node down --wait</c>, then the power goes.</summary>
    public void ShutDown(SimulatedHost host)
    {
        SetLeave(host, leave: true);
        Within(120, () => IsDown(host));
        Expect(host.Active.Count == 0);
        host.IsBroken = true;
        host.PowerOff("it is shut down");
    }
}
