using Google.Protobuf;
using Microkernel.V1;
using Simulation.Checks;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Checks.Judgments;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using ResourceAction = Microkernel.Driver.V1.ResourceAction;

namespace Simulation.Cluster.Administration;

/// <summary>
/// Breaks the agent of one service for good while all hosts answer, and draws one event that runs into that. It judges
/// by the hosts alone whether a fencing has gained something, and how often the healthy services were interrupted.
/// </summary>
internal sealed class BrokenScripts(Script script)
{
    private const string Faulty = "report";

    /// <summary>Long enough for the whole ladder and several retries.</summary>
    private const int WatchMs = 150_000;

    private static readonly string[] Healthy = ["db", "web"];

    private readonly Site _site = new(script);
    private readonly Random _random = script.World.HazardRandom;
    private readonly HashSet<string> _banned = [];
    private bool _isDrained;

    private Commands Commands => field ??= new Commands(_site);

    private IEnumerable<SimulatedHost> Hosts => _site.Hosts.Where(host => !host.IsWitness);

    /// <summary>A healthy service may follow the faulty one to each other host, and return.</summary>
    private int InterruptionsMax => Hosts.Count();

    private bool WebStandsOnFaulty =>
        _site.Leader!.Snapshot.Find(Kind.Group, "shop")?.Group.Members is [.., Faulty, "web"];

    public void Play()
    {
        script.Within(60, () => _site.IsSteady);
        Declare();
        script.Within(60, () => _site.IsSteady && _site.Services.Copies.Count() == 3);
        var copy = _site.Services.Copies.Single(one => one.Instance == Faulty);
        Restrict(_random.Pick(Hosts.Except([copy.Host])));
        script.Within(60, _site.Settle);
        _site.Services.Stopped.Clear();

        var broken = Break();
        Disturb(copy);
        List<string> killed = [];
        _site.Wait(WatchMs, () =>
        {
            killed = copy.Host.HasPower && copy.Host.Boots == copy.Boot ? RunningOn(copy.Host) : killed;
            return false;
        });

        foreach (var host in _site.Hosts.Where(one => !one.HasPower || one.Boots > 1))
        {
            JudgeFencing(host, copy.Host, killed, broken);
        }

        foreach (var service in Healthy)
        {
            var stops = _site.Services.Stopped.Count(one => one.Instance == service);
            SafetyOracle.Check(stops <= InterruptionsMax, FewInterruptions, $"{service} was stopped {stops} times");
        }

        _site.World.Judgments.Count(FewInterruptions);
    }

    private void JudgeFencing(SimulatedHost host, SimulatedHost origin, List<string> killed, ResourceAction[] broken)
    {
        SafetyOracle.Check(
            host == origin && broken.Contains(ResourceAction.Stop), FencingGains, $"nothing was stuck on {host.Name}");
        SafetyOracle.Check(host is { HasPower: true, Boots: 2 }, FencingGains, $"{host.Name} did not boot once");
        SafetyOracle.Check(!killed.Contains("web"), FencingGains, $"web was not moved from {host.Name} first");

        // Nothing can foresee that a start will fail which has always worked.
        var expected = broken.Contains(ResourceAction.Start) ? Healthy.Take(1) : Healthy.Append(Faulty);
        // The standby of the only host that a service may use stops it, with or without a fencing.
        // So does the block of what it stands on.
        var downAnyway = Healthy.Where(service => Hosts.Count() == 2 && _banned.Contains(service)
            && (_isDrained || (service == "web" && WebStandsOnFaulty)));
        var missing = string.Join(", ", expected.Except(Hosts.SelectMany(RunningOn)).Except(downAnyway));
        SafetyOracle.Check(missing == "", FencingGains, $"after that of {host.Name}, {missing} runs nowhere");
        _site.World.Judgments.Count(FencingGains);
    }

    private List<string> RunningOn(SimulatedHost host) =>
        [.. _site.Services.Copies.Where(copy => copy.Host == host).Select(copy => copy.Instance)];

    /// <summary>The faulty service may stand on db, and web may stand on the faulty service.</summary>
    private void Declare() => Apply(
        "Resource db = parameters: { id: a }; Resource web = parameters: { id: b }; "
        + $"Resource {Faulty} = parameters: {{ id: c }}, allowMigrate: {_random.Pick("true", "false", "false")}; "
        + _random.Pick(
            "Group shop = members: [db, web]", $"Group shop = members: [db, {Faulty}]",
            $"Group shop = members: [db, {Faulty}, web]", $"Group shop = members: [{Faulty}, web]",
            $"Order after = first: db, then: {Faulty}", "Order after = first: db, then: web"));

    private void Restrict(SimulatedHost other)
    {
        var banned = _random.Pick(Healthy.Append(Faulty));
        if (_random.OneIn(2))
        {
            Apply(_random.Pick(
                $"Node {other.Name} = standby: true", $"Node {other.Name} = maintenance: true",
                $"Location ban = resource: {banned}, node: {other.Name}, score: -INFINITY"));
        }

        if (_site.Leader!.Snapshot.Find(Kind.Location, "ban") is not null)
        {
            _banned.UnionWith(banned == "db" ? Healthy : [banned]);
        }
    }

    private ResourceAction[] Break()
    {
        var actions = _random.Pick<ResourceAction[]>(
            [ResourceAction.Stop], [ResourceAction.Stop, ResourceAction.MigrateTo], [ResourceAction.Start],
            [ResourceAction.Start, ResourceAction.Stop], [ResourceAction.MigrateTo]);
        _site.World.Tell("step", $"{Faulty} fails to {string.Join(" and ", actions)}");
        _site.World.Agents!.Broken.UnionWith(actions.Select(action => (Faulty, action)));
        return actions;
    }

    private void Disturb(Copy copy) => _random.Pick<Action>(
        () => _site.Services.End(copy),
        () => Call(new MoveRequest { Resource = Faulty }),
        () => Call(new RestartRequest { Resources = { Faulty } }),
        () => _isDrained = Call(new SetStandbyRequest { Node = copy.Host.Name, Standby = true }),
        () => Call(new DeleteRequest { Objects = { new ObjectReference { Kind = "Resource", Name = Faulty } } }),
        () => Commands.Change(Kind.Resource, Faulty, found => found.Resource.TargetRole = TargetRole.Stopped),
        () => Commands.Change(Kind.Resource, Faulty, found => found.Resource.Parameters["id"] = "d"),
        () => Apply($"Location away = resource: {Faulty}, node: {copy.Host.Name}, score: -900"))();

    private void Apply(string objects) => Call(new ApplyRequest { Objects = { Stage.Read(objects) } });

    private bool Call(IMessage request) => Commands.Call(_site.Leader!, request);
}
