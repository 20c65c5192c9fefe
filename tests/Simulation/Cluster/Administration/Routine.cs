using Google.Protobuf;
using Microkernel.Model;
using Microkernel.V1;
using Simulation.Checks;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Checks.Judgments;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Administration;

/// <summary>
/// Plays an operator who forces nothing, makes slips and corrects them, and applies the same manifests again. None of
/// that may cost a healthy host its power. After a fault the operator does only what the status advises, which must
/// make all well again.
/// </summary>
internal sealed class Routine
{
    private const int Rounds = 3, AdviceRoundsMax = 12;
    private const string Slip = "slip";

    private const string Manifests = "Resource disk = parameters: { id: a }; Resource db = parameters: { id: b }; "
        + "Group shop = members: [disk, db]; Resource guest = parameters: { id: c }, allowMigrate: true";

    private readonly Site _site;
    private readonly Commands _commands;
    private readonly Mishaps _mishaps;
    private bool _isAnyAccepted;

    public Routine(Script script)
    {
        _site = new Site(script);
        _commands = new Commands(_site);
        _mishaps = new Mishaps(_site);
        script.World.Agents!.Refused = Slip;
        _site.Services.AreThings = true;
        foreach (var host in _site.Hosts)
        {
            host.Traits[Stage.Read(Manifests)[0].Resource.Agent] = new()
            {
                ExclusiveUses = { new Microkernel.Driver.V1.ExclusiveUse { Kind = "disk", Parameters = { "id" } } },
            };
        }
    }

    /// <summary>The simulated device is slow, and a near miss is shown for an hour.</summary>
    private List<Problem> Problems => [.. Script.Status(_site.Script.Leader).Problems
        .Where(problem => problem.Severity > Severity.Info && problem.About?.Kind != "FenceDevice"
            && problem.Code != "MK-NEAR-MISS")];

    private bool IsAllWell => _site.IsSteady && Problems.Count == 0
        && _site.Services.Copies.Select(copy => copy.Id).Intersect(["a", "b", "c"]).Count() == 3;

    public void Play(ClusterOptions options)
    {
        _site.Script.Within(60, () => _site.IsSteady);
        Apply(Manifests);
        FollowAdvice();
        foreach (var step in options.Steps ?? Enumerable.Range(1, Administrator.Steps))
        {
            var random = new Random(HashCode.Combine(options.Seed, step));
            _site.World.Tell("step", $"{step}");
            if (step % (Administrator.Steps / Rounds) == 0)
            {
                _site.World.Tell("step", _mishaps.Strike(random));
                _site.Wait(random.Next(30_000));
                _mishaps.Repair();
                // What the fault has set going may still fence its host.
                _site.Wait(45_000);
            }
            else if (random.OneIn(2))
            {
                _isAnyAccepted = false;
                WithoutLoss(NoHostLost, () => Work(random));
                CountIf(_isAnyAccepted, NoHostLost);
            }

            WithoutLoss(AdviceHelps, FollowAdvice);
        }
    }

    private void Work(Random random)
    {
        var resource = random.Pick("disk", "db", "guest");
        var node = random.Pick(_site.Hosts.Where(host => !host.IsWitness)).Name;
        switch (random.Next(7))
        {
            case 0:
                Apply($"Resource {resource} = parameters: {{ id: {Slip} }}");
                Meanwhile(random, resource);
                Apply(Manifests);
                break;
            case 1:
                Apply($"Resource new = parameters: {{ id: {Slip} }}");
                Meanwhile(random, "new");
                if (random.OneIn(2))
                {
                    Apply("Resource new = parameters: { id: d }");
                }

                Call(new DeleteRequest { Objects = { new ObjectReference { Kind = "Resource", Name = "new" } } });
                break;
            case 2:
                Hold(Kind.Resource, resource, (found, on) => found.Resource.Managed = !on);
                break;
            case 3:
                Hold(Kind.Node, node, (found, on) => found.Node.Standby = on);
                break;
            case 4:
                // Two resources get each other's disk.
                Apply("Resource disk = parameters: { id: c }; Resource guest = parameters: { id: a }");
                Meanwhile(random, resource);
                Apply(Manifests);
                break;
            case 5:
                // A disk is replaced, and the old one is kept under another name. Then that is undone.
                Apply("Resource disk = parameters: { id: e }; Resource archive = parameters: { id: a }");
                Meanwhile(random, resource);
                Call(new DeleteRequest { Objects = { new ObjectReference { Kind = "Resource", Name = "archive" } } });
                Apply(Manifests);
                break;
            default:
                Call(new MoveRequest { Resource = resource, Node = node });
                Meanwhile(random, resource);
                break;
        }
    }

    private void Meanwhile(Random random, string resource)
    {
        _site.Wait(random.Next(8000));
        Call(random.Pick<IMessage>(
            new RefreshRequest(), new CleanupRequest { Resource = resource },
            new RestartRequest { Resources = { resource } }));
        _site.Wait(random.Next(8000));
    }

    private void Hold(Kind kind, string name, Action<Microkernel.V1.Object, bool> set)
    {
        _commands.Change(kind, name, found => set(found, true));
        var held = _site.Leader?.Snapshot.Find(kind, name);
        Apply(kind == Kind.Node ? $"{Manifests}; Node {name} =" : Manifests);
        SafetyOracle.Check(
            held is null || Holds.On(held).SequenceEqual(Holds.On(_site.Leader?.Snapshot.Find(kind, name) ?? held)),
            HoldStays, $"a manifest has ended that of {name}");
        CountIf(held is not null && Holds.On(held).Any(), HoldStays);
        _site.Settle();
        _commands.Change(kind, name, found => set(found, false));
    }

    private void FollowAdvice()
    {
        _isAnyAccepted = false;
        for (var round = 0; round < AdviceRoundsMax && !IsAllWell; round++)
        {
            foreach (var problem in _site.Settle() ? Problems : [])
            {
                Follow(problem.Advice.FirstOrDefault(), problem.About.Name);
            }

            _site.Wait(10_000, () => IsAllWell);
        }

        SafetyOracle.Check(
            IsAllWell, AdviceHelps, $"{(_site.Leader is null ? "no leader" : string.Join(", ", Problems))}");
        CountIf(_isAnyAccepted, AdviceHelps);
    }

    private void Follow(Advice advice, string name)
    {
        if (advice == Advice.PowerOn && _site.Leader is { } leader)
        {
            _isAnyAccepted |= _site.Ask(leader, () => leader.Operations.PowerOn(new() { Node = name }, Script.Call));
        }
        else if (advice is Advice.CleanUp or Advice.Fence)
        {
            Call(advice == Advice.Fence ? new FenceRequest { Node = name } : new CleanupRequest { Resource = name });
        }
    }

    private void WithoutLoss(string rule, Action act)
    {
        var boots = _site.Hosts.Where(Site.Works).ToDictionary(host => host, host => host.Boots);
        act();
        _site.Settle();
        var lost = boots.Keys.FirstOrDefault(host => !host.HasPower || host.Boots != boots[host]);
        SafetyOracle.Check(lost is null, rule, $"{lost?.Name} was fenced");
    }

    private void CountIf(bool hasJudged, string rule)
    {
        if (hasJudged)
        {
            _site.World.Judgments.Count(rule);
        }
    }

    private void Apply(string objects) => Call(new ApplyRequest { Objects = { Stage.Read(objects) } });

    private void Call(IMessage request) =>
        _isAnyAccepted |= _site.Leader is { } leader && _commands.Call(leader, request);
}
