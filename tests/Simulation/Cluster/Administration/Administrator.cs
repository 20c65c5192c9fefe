using Microkernel.Model;
using Microkernel.V1;
using Simulation.Checks;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Scenarios;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Administration;

/// <summary>
/// Plays an administrator who does everything, in the middle of faults. Each step draws from a seed of its own, so that
/// steps can be left out to make a failing run short.
/// </summary>
internal sealed class Administrator
{
    public const int Steps = 24;

    private const string Canary = "canary";

    private readonly Site _site;
    private readonly Commands _commands;
    private readonly Mishaps _mishaps;
    private readonly HandWork _hands;
    private readonly Disasters _disasters;

    public Administrator(Script script)
    {
        _site = new Site(script);
        _commands = new Commands(_site);
        _mishaps = new Mishaps(_site);
        _hands = new HandWork(_site, _commands, _mishaps);
        _disasters = new Disasters(_site, _commands);
    }

    public void Play(ClusterOptions options)
    {
        foreach (var declared in _site.World.Manifest.Except(GeneratedConfiguration.Infrastructure(_site.Hosts)))
        {
            _site.World.Tell("operator", $"has declared {declared.Title()} {declared.Spec()}");
        }
        _site.Wait(3000);
        _site.Settle();
        _disasters.BackUp();
        foreach (var step in options.Steps ?? Enumerable.Range(1, Steps))
        {
            var random = new Random(HashCode.Combine(options.Seed, step));
            _site.World.Tell("step", $"{step}");
            _site.Retire();
            _site.World.Tell("step", Take(random));
            _site.Wait(random.Next(random.OneIn(3) ? 3000 : 300));
        }
        if (!_site.World.Has(Hazards.RandomPlanner))
        {
            _site.World.Tell("step", "all is set right");
            SetRight();
        }
    }

    private string Take(Random random) => random.Next(40) switch
    {
        < 4 => _mishaps.Strike(random),
        < 8 => _mishaps.Repair(),
        < 11 => _hands.Draw(random),
        11 => _hands.Adopt(random),
        12 => random.OneIn(3) ? _disasters.BackUp() : _disasters.Restore(random),
        13 when random.OneIn(2) => _disasters.Recover(random),
        14 => _commands.Reload(random),
        < 24 when _site.Leader is null => _mishaps.Repair(),
        _ => _commands.Draw(random),
    };

    /// <summary>Liveness: whatever was done, a repair and a sound configuration let each host serve again.</summary>
    private void SetRight()
    {
        for (var round = 0; round < 20 && !AllServe(); round++)
        {
            _site.Retire();
            _mishaps.Repair();
            _site.Wait(20_000, () => _site.Leader is not null);
            Confirmations.ChooseBetweenRivals(_site.Script);
            if (_site.Leader is { } leader)
            {
                Redeclare(leader);
            }
            _site.Wait(8000, AllServe);
        }
        SafetyOracle.Check(AllServe(), "liveness", $"not every host serves again\n{Views()}");
    }

    private string Views() => _site.Leader is null
        ? string.Join('\n', _site.Hosts.Select(host => host.Member))
        : $"{Script.Status(_site.Script.Leader).Problems}\n{_site.Plan(new GetPlanRequest())}";

    private bool AllServe() =>
        _site.Hosts.All(host => host.IsWitness || _site.Services.Find(host, Canary, "") is not null);

    private void Redeclare(Hosts.SimulatedCore leader)
    {
        var snapshot = leader.Snapshot;
        var sound = GeneratedConfiguration.Infrastructure(_site.Hosts)
            .Concat(Stage.Read($"Resource {Canary} = clone: {{ interleave: true }}")).ToList();
        foreach (var node in sound.Where(found => found.Node is not null))
        {
            node.Node.Id = 0;
            // A witness that was made a member may run something by now.
            if (snapshot.Find(Kind.Node, node.Name()) is { Node.Role: not NodeRole.Witness })
            {
                node.Node.Role = NodeRole.Member;
            }
        }
        sound.ForEach(found => found.Metadata.EndedHolds.Add(Holds.Unset(found)));
        var others = snapshot.Objects.Values.ExceptBy(sound.Select(ObjectCodec.Key), ObjectCodec.Key).ToList();
        var apply = new ApplyRequest
        {
            Objects = { sound },
            Force = true,
            Prune =
            {
                others.Where(found => found.SpecCase is Kind.Ring or Kind.FencingLevel or Kind.FenceDevice)
                    .Select(found => found.Reference()),
            },
        };
        _commands.Call(leader, apply);
        foreach (var node in snapshot.Removals.Keys)
        {
            _commands.Call(leader, new CancelRequest { Name = node });
        }
        foreach (var node in others.Where(found => found.Node is not null).Take(Steps))
        {
            _commands.Call(leader, new ConfirmFencedRequest { Node = node.Name() });
        }
        foreach (var resource in snapshot.OfKind(Kind.Resource))
        {
            _commands.Call(leader, new CleanupRequest { Resource = resource.Name() });
        }
    }
}
