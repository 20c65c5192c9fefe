using Grpc.Core;
using Microkernel.Api.Objects;
using Microkernel.Api.Services;
using Microkernel.Driver.V1;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;
using Simulation.Cluster.Faults;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>A generated client learns from the server what <c>mkctl --wait</c> finds out.</summary>
internal static class BareCalls
{
    [Scenario(3)]
    public static void Move_WithoutANode_NamesTheDestinationAndCanBeAwaited(Script script)
    {
        foreach (var (name, seen) in new[] { ("shop", "web"), (ClusterManifest.Replica, ClusterManifest.Promoted) })
        {
            script.Settle();
            var (from, move) = (script.PlaceOf(seen), new MoveRequest { Resource = name });

            move.Node = script.Ask(from, core => core.Operations.Move(move, Call)).Node;

            Expect(Wait(script, new() { Moved = move }).Reached);
            Expect(move.Node != from.Name && script.PlaceOf(seen).Name == move.Node);
        }
    }

    [Scenario(3)]
    public static void Standby_OfANodeWithAnUnmanagedResource_IsAcceptedWithTheObstacleThatThePlanNames(Script script)
    {
        script.Settle();
        var host = script.PlaceOf("mail");
        script.Change(host, Kind.Resource, "mail", mail => mail.Resource.Managed = false);
        var plan = script.Ask(host, core => core.Operations.GetPlan(new() { StandbyNodes = { host.Name } }, Call));

        var answer = SetStandby(true);

        Expect(answer.Obstacles is [var obstacle] && obstacle.Contains("mail", StringComparison.Ordinal));
        Expect(plan.Obstacles.Equals(answer.Obstacles));
        var stuck = Wait(script, new() { Standby = host.Name });
        Expect(stuck.Stuck && stuck.Obstacles.Equals(answer.Obstacles));
        script.Change(host, Kind.Resource, "mail", mail => mail.Resource.Managed = true);
        Expect(Wait(script, new() { Standby = host.Name }).Reached && host.Active.Count == 0);
        Expect(Wait(script, new() { Started = "mail" }).Reached);
        Expect(SetStandby(false).Obstacles.Count == 0);

        SetStandbyResponse SetStandby(bool standby) =>
            script.Ask(host, core => core.Operations.SetStandby(new() { Node = host.Name, Standby = standby }, Call));
    }

    [Scenario(3)]
    public static void Standby_AServiceStartsNowhereElse_IsStuckAlsoForALateCaller(Script script)
    {
        script.Settle();
        var host = script.PlaceOf("mail");
        foreach (var other in script.World.Hosts.Where(one => one != host))
        {
            script.World.Moods.Set(other, "mail", ResourceAction.Start, AgentMood.Fails);
        }

        script.Change(host, Kind.Node, host.Name, node => node.Node.Standby = true);

        Expect(IsStuck());
        script.Wait(5);
        Expect(IsStuck());
        script.Change(host, Kind.Resource, "mail", mail => mail.Resource.TargetRole = TargetRole.Stopped);
        Expect(Wait(script, new() { Standby = host.Name }).Reached);
        script.Change(host, Kind.Node, host.Name, node => node.Node.Standby = false);
        script.Change(host, Kind.Resource, "mail", mail => mail.Resource.TargetRole = TargetRole.Started);

        bool IsStuck() => Wait(script, new() { Standby = host.Name }) is { Stuck: true, Obstacles: [var obstacle] }
            && obstacle.StartsWith("mail ", StringComparison.Ordinal);
    }

    [Scenario(3)]
    public static void Leave_AServiceStartsSlowly_IsReachedWhenItRuns(Script script)
    {
        script.Settle();
        var host = script.PlaceOf("web");
        foreach (var other in script.World.Hosts)
        {
            script.World.Moods.Set(other, "web", ResourceAction.Start, AgentMood.Slow);
        }

        script.SetLeave(host, leave: true);

        Expect(Wait(script, new() { Offline = host.Name }).Reached && script.PlaceOf("web") != host);
        script.SetLeave(host, leave: false);
    }

    [Scenario(2)]
    public static void Standby_ThePromotionFails_IsNotReached(Script script)
    {
        script.Settle();
        var host = script.PlaceOf(ClusterManifest.Promoted);
        var other = script.World.Hosts.First(one => one != host);
        script.World.Moods.Always[(other.Name, ClusterManifest.Replica, ResourceAction.Promote)] = AgentMood.Fails;

        script.Change(host, Kind.Node, host.Name, node => node.Node.Standby = true);
        script.Wait(20);

        var answer = Wait(script, new() { Standby = host.Name, Timeout = new() { Seconds = 5 } });
        Expect(answer.Obstacles.Any(one => one.StartsWith("replica ", StringComparison.Ordinal)), $"{answer}");
        Expect(answer.Stuck);
        script.World.Moods.Always.Clear();
        script.Change(host, Kind.Node, host.Name, node => node.Node.Standby = false);
    }

    [Scenario(2)]
    public static void Standby_OfTheLastHost_IsAnObstacleInThePlanAndAForcibleRisk(Script script)
    {
        script.Settle();
        var (last, other) = (script.World.Hosts[0], script.World.Hosts[1]);
        script.Change(last, Kind.Node, other.Name, node => node.Node.Standby = true);
        Expect(Wait(script, new() { Standby = other.Name }).Reached && RunsAll(last));

        var plan = script.Ask(last, core => core.Operations.GetPlan(new() { StandbyNodes = { last.Name } }, Call));
        var refusal = RefusalOf(() =>
            script.Ask(last, core => core.Operations.SetStandby(new() { Node = last.Name, Standby = true }, Call)));

        Expect(refusal is not null && plan.Obstacles.Contains(refusal.Status.Detail));
        Expect(refusal!.GetRpcStatus()?.GetDetail<ForcibleRisk>() is { Reason.Length: > 0 });
        script.Change(last, Kind.Node, other.Name, node => node.Node.Standby = false);
    }

    [Scenario(3)]
    public static void Leave_OfANodeWithAnUnmanagedResource_SaysWhyItStays(Script script)
    {
        script.Settle();
        var host = script.PlaceOf("mail");
        script.Change(host, Kind.Resource, "mail", mail => mail.Resource.Managed = false);

        var answer = script.Ask(host, core => core.Operations.SetLeave(new() { Node = host.Name, Leave = true }, Call));

        Expect(answer.Obstacles.Any(one => one.Contains("not managed", StringComparison.Ordinal)), $"{answer}");
        script.SetLeave(host, leave: false);
        script.Change(host, Kind.Resource, "mail", mail => mail.Resource.Managed = true);
    }

    [Scenario(3)]
    public static void Wait_ForADeletedGroup_EndsWhenItsMembersHaveStopped(Script script)
    {
        script.Settle();
        var host = script.PlaceOf("web");
        var shop = ClusterManifest.Of(script.World)
            .Where(one => one.Metadata.Name is "shop" or "address" or "disk" or "web").ToList();
        Expect(RefusalOf(() => Wait(script, new() { Stopped = "shpo" }))?.StatusCode == StatusCode.NotFound);
        Expect(RefusalOf(() => Wait(script, new() { Deleted = "shop" }))?.StatusCode == StatusCode.FailedPrecondition);
        script.World.Moods.Set(host, "web", ResourceAction.Stop, AgentMood.Slow);

        script.Ask(host, core => core.Get<ObjectWriter>().DeleteAsync(
            [.. shop.Select(one => one.Reference())], dryRun: false, audit: null, core.Process.Ended, force: true));

        Expect(host.Active.Contains("address"));
        Expect(Wait(script, new() { Deleted = "shop" }).Reached && !host.Active.Contains("address"));
        script.Ask(host, core => core.Get<ObjectWriter>()
            .ApplyAsync(new() { Objects = { shop } }, audit: null, core.Process.Ended));
    }

    [Scenario(3)]
    public static void Apply_WithAWarning_NamesItsObjectInAField(Script script)
    {
        script.Settle();
        var mail = script.Leader.Core!.Snapshot.Find(Kind.Resource, "mail")!.Clone();
        mail.Resource.Parameters["password"] = "visible";

        var answer = script.Ask(script.Leader, core =>
            core.Create<ObjectServiceImpl>().Apply(new() { Objects = { mail }, DryRun = true }, Call));

        var warning = answer.FieldWarnings.First(one => mail.Reference().Equals(one.About));
        Expect(answer.Warnings.Contains($"Resource/mail: {warning.Message}"));
    }

    [Scenario(3)]
    public static void Recipe_ExpandedTwiceForOneName_CreatesOnlyTheFirst(Script script)
    {
        script.Settle();
        var (first, second) = (Expand("front", "10.9.0.1"), Expand("front", "10.9.0.2"));
        first.Objects[0].Resource.TargetRole = TargetRole.Stopped;

        Expect(Apply(first) is null);

        Expect(Apply(second)?.StatusCode == StatusCode.Aborted && Apply(first) is null);
        Expect(Expand("back", "10.9.0.1").Mistakes is [{ Field: "address" }]);

        ExpandResponse Expand(string name, string address) => script.Ask(script.Leader, core => RecipeBook.ExpandAsync(
            new() { Address = new() { Name = name, Address = address } },
            new DeclaredOnly([.. core.Snapshot.Objects.Values]), core.Process.Ended));

        RpcException? Apply(ExpandResponse made) => RefusalOf(() => script.Ask(script.Leader, core =>
            core.Create<ObjectServiceImpl>().Apply(new() { Objects = { made.Objects }, Force = true }, Call)));
    }

    [Scenario(3)]
    public static void Apply_OfAResourceThatMayRunNowhere_ReturnsTheObstacle(Script script)
    {
        script.Settle();
        var extra = script.Leader.Core!.Snapshot.Find(Kind.Resource, "mail")!.Clone();
        extra.Metadata = new() { Name = "extra" };
        var bans = script.World.Hosts.Select(host => new Microkernel.V1.Object
        {
            Metadata = new() { Name = $"not-on-{host.Name}" },
            Location = new() { Resource = "extra", Node = host.Name, Score = Scores.MinusInfinity },
        }).ToList();

        var possible = Apply(new() { Objects = { extra }, DryRun = true });
        var preview = Apply(new() { Objects = { extra, bans }, DryRun = true });
        var answer = Apply(new() { Objects = { extra, bans } });

        Expect(possible.Obstacles.Count == 0, $"{possible}");
        Expect(answer.Obstacles is [var why] && why.Contains("not-on-", StringComparison.Ordinal), $"{answer}");
        Expect(preview.Obstacles.Equals(answer.Obstacles) && Wait(script, new() { Started = "extra" }).Stuck);
        extra.Resource.TargetRole = TargetRole.Stopped;
        Expect(Apply(new() { Objects = { extra } }).Obstacles.Count == 0);

        ApplyResponse Apply(ApplyRequest request) =>
            script.Ask(script.Leader, core => core.Create<ObjectServiceImpl>().Apply(request, Call));
    }

    private static RpcException? RefusalOf(Action call)
    {
        try
        {
            call();
            return null;
        }
        catch (RpcException e)
        {
            return e;
        }
    }

    private static WaitResponse Wait(Script script, WaitRequest goal) =>
        script.Ask(script.World.Hosts[0], core => core.Operations.Wait(goal, Call));

    private sealed class DeclaredOnly(IReadOnlyList<Microkernel.V1.Object> all) : IClusterReader
    {
        public Task<IReadOnlyList<Microkernel.V1.Object>> ListAsync(CancellationToken cancellation) =>
            Task.FromResult(all);

        public Task<GetStatusResponse> GetStatusAsync(CancellationToken cancellation) =>
            throw new NotSupportedException();

        public Task<InstructResourceResponse> InstructAsync(
            InstructResourceRequest request, CancellationToken cancellation) => throw new NotSupportedException();
    }
}
