using Microkernel.Model;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Tests.Worlds;
using Microkernel.V1;
using static Microkernel.V1.Object;

namespace Microkernel.Scheduling.Tests.Properties;

/// <summary>Makes clusters of all sorts, most of them in some trouble.</summary>
internal static class WorldGenerator
{
    private const string Memory = "memory";

    private static readonly string Digest = World.DigestOf("d1");

    public static World Make(Tape tape)
    {
        // In a calm cluster few things are left alone, so that placement and order have more to decide.
        var isCalm = tape.OneIn(3);
        var world = new World { Quorate = isCalm || !tape.OneIn(8) };
        world.Cluster.FencingEnabled = isCalm || !tape.OneIn(5);
        world.Cluster.Maintenance = !isCalm && tape.OneIn(15);
        world.Cluster.NoQuorumPolicy =
            tape.Of(NoQuorumPolicy.Stop, NoQuorumPolicy.Freeze, NoQuorumPolicy.Ignore, NoQuorumPolicy.Demote);
        var isScarce = tape.OneIn(5);
        for (var i = 1 + tape.Below(4); i > 0; i--)
        {
            AddNode(world, tape, i, isScarce, isCalm);
        }

        for (var i = 1 + tape.Below(7); i > 0; i--)
        {
            world[$"r{i}"] = new V1.Object { Resource = Resource(world, tape, isScarce) };
        }

        AddGroups(world, tape);
        foreach (var o in world.Declared.Values.Where(_ => tape.OneIn(6)).ToList())
        {
            AddClone(world, tape, o);
        }

        AddConstraints(world, tape);
        AddObservations(world, tape, isCalm);
        return world;
    }

    private static void AddNode(World world, Tape tape, int number, bool isScarce, bool isCalm)
    {
        var name = $"n{number}";
        world.Nodes[name] = new NodeObservation
        {
            Name = name,
            Id = (uint)number,
            Condition = isCalm && !tape.OneIn(8) ? NodeCondition.Online : tape.Of(
                NodeCondition.Online, NodeCondition.Online, NodeCondition.Online, NodeCondition.Online,
                NodeCondition.Unclean, NodeCondition.Offline, NodeCondition.Joining, NodeCondition.Unknown),
            Standby = tape.OneIn(8),
            Maintenance = !isCalm && tape.OneIn(12),
            Witness = !isCalm && tape.OneIn(12),
            Capacity = isScarce ? new Dictionary<string, int> { [Memory] = tape.Of(8, 4, 16) }
                : new Dictionary<string, int>(),
        };
        if (!isCalm && tape.OneIn(6))
        {
            world.UnprobedNodes.Add(name);
        }
    }

    private static ResourceSpec Resource(World world, Tape tape, bool isScarce)
    {
        var resource = World.PlainResource(tape.Of("d1", "d1", "d1", "d2"));
        resource.TargetRole = tape.OneIn(10) ? TargetRole.Stopped : TargetRole.Unspecified;
        resource.Managed = !tape.OneIn(12);
        resource.Stickiness = tape.Of(100, 100, 1, Scores.Infinity, 0);
        resource.Critical = !tape.OneIn(8);
        resource.Priority = tape.Of(0, 0, 10);
        resource.MigrationThreshold = (uint)tape.Of(0, 1, 3);
        resource.AllowMigrate = tape.OneIn(4);
        resource.Operations.Add(new OperationSpec
        {
            Operation = Operation.Monitor,
            OnFail = tape.Of(
                OnFail.Restart, OnFail.Restart, OnFail.Block, OnFail.Fence, OnFail.Stop, OnFail.Standby, OnFail.Ignore),
        });
        if (world.Fencing && tape.OneIn(2))
        {
            resource.Operations.Add(new OperationSpec { Operation = Operation.Stop, OnFail = OnFail.Block });
        }

        if (isScarce)
        {
            resource.Utilization[Memory] = tape.Of(1, 2, 4);
        }

        return resource;
    }

    private static void AddGroups(World world, Tape tape)
    {
        var names = world.Resources.ToList();
        for (var i = tape.Below(3); names.Count >= 2 && i > 0; i--)
        {
            var size = Math.Min(2 + tape.Below(2), names.Count);
            world[$"g{i}"] = new V1.Object { Group = new GroupSpec { Members = { names.GetRange(0, size) } } };
            names.RemoveRange(0, size);
        }
    }

    private static void AddClone(World world, Tape tape, V1.Object declared)
    {
        var clone = new CloneSpec
        {
            Interleave = !tape.OneIn(3),
            Ordered = tape.OneIn(4),
            Promotable = tape.OneIn(2) ? new PromotableSpec() : null,
        };
        if (tape.OneIn(3))
        {
            clone.Max = (uint)tape.Of(1, 2);
        }

        if (declared.Group is { } group)
        {
            group.Clone_ = clone;
        }
        else if (world.GroupOf(declared.Name()) is null)
        {
            declared.Resource.Clone_ = clone;
            clone.GloballyUnique = clone.HasMax && tape.OneIn(3);
        }
    }

    private static void AddConstraints(World world, Tape tape)
    {
        string[] things = [.. world.Resources, .. world.Groups.Select(g => g.Name())];
        string[] members = [.. world.Nodes.Values.Where(node => !node.Witness).Select(node => node.Name)];
        for (var i = tape.Below(4); i > 0 && members.Length > 0; i--)
        {
            var resource = tape.Of(things);
            world[$"l{i}"] = new V1.Object
            {
                Location = new LocationSpec
                {
                    Resource = resource,
                    Node = tape.Of(members),
                    Score = tape.Of(100, 500, Scores.MinusInfinity, Scores.Infinity, -50),
                    Role = RoleOf(resource),
                },
            };
        }

        foreach (var (i, (with, resource)) in Pairs(world, tape, things).Index())
        {
            // Two rules for one pair contradict each other or are one too many.
            if (world.Of(SpecOneofCase.Colocation)
                .Any(c => world.WholeOf(c.Colocation.Resource) == world.WholeOf(resource)
                && world.WholeOf(c.Colocation.With) == world.WholeOf(with)))
            {
                continue;
            }

            world[$"c{i}"] = new V1.Object
            {
                Colocation = new ColocationSpec
                {
                    Resource = resource,
                    With = with,
                    Score = tape.Of(Scores.Infinity, Scores.Infinity, Scores.MinusInfinity, 200, -200),
                    ResourceRole = RoleOf(resource),
                    WithRole = RoleOf(with),
                },
            };
        }

        foreach (var (i, (first, then)) in Pairs(world, tape, things).Index())
        {
            world[$"o{i}"] = new V1.Object
            {
                Order = new OrderSpec
                {
                    First = first,
                    Then = then,
                    Kind = tape.OneIn(4) ? OrderKind.Optional : OrderKind.Mandatory,
                    Symmetrical = !tape.OneIn(4),
                    FirstAction = RoleOf(first) == Role.Promoted ? OrderAction.Promote : OrderAction.Start,
                    ThenAction = OrderAction.Start,
                },
            };
        }

        Role RoleOf(string name) =>
            (world[name].Group?.Clone_ ?? world.CloneOf(name)) is { Promotable: not null } && tape.OneIn(2)
                ? Role.Promoted : Role.Unspecified;
    }

    /// <summary>Returns a few pairs that make no circle.</summary>
    private static List<(string Before, string After)> Pairs(World world, Tape tape, string[] things)
    {
        var line = things.Select(thing => world.WholeOf(thing)).Distinct().ToList();
        var pairs = Enumerable.Range(0, tape.Below(5)).Select(_ => (A: tape.Of(things), B: tape.Of(things))).ToList();
        tape.Shuffle(line);
        return [.. pairs.Where(pair => Place(pair.A) != Place(pair.B))
            .Select(pair => Place(pair.A) < Place(pair.B) ? pair : (pair.B, pair.A))];

        int Place(string thing) => line.IndexOf(world.WholeOf(thing));
    }

    private static void AddObservations(World world, Tape tape, bool isCalm)
    {
        foreach (var resource in world.Resources.SelectMany(world.NamesOf).Append("orphan").ToList())
        {
            var clone = world.CloneOf(resource.Split(':')[0]);
            // Usually active once, sometimes nowhere or twice.
            for (var copies = tape.Of(1, 1, 1, 0, 2)
                + (clone is { GloballyUnique: false } ? tape.Below(3) : 0); copies > 0; copies--)
            {
                var node = tape.Of([.. world.Nodes.Keys]);
                var seen = isCalm && !tape.OneIn(10)
                    ? new ResourceObservation { Resource = resource, State = ObservedState.Started, Digest = Digest }
                    : Observation(world, tape, resource);
                world.Seen[(node, resource)] = clone is not { Promotable: not null } || !tape.OneIn(3) ? seen
                    : seen.State == ObservedState.Started ? seen with { State = ObservedState.Promoted }
                    : seen.State != ObservedState.Failed ? seen
                    : seen with { MayBePromoted = true, Doubtful = seen.LastFailure?.Operation == Operation.Monitor };
            }

            for (var scores = clone is { Promotable: not null } ? 1 + tape.Below(3) : 0; scores > 0; scores--)
            {
                world.PromotionScores[(tape.Of([.. world.Nodes.Keys]), resource)] = tape.Of(5, 100);
            }
        }

        if (tape.OneIn(5))
        {
            world.Moves.Add(new RequestedMove(
                tape.Of([.. world.Resources, .. world.Groups.Select(g => g.Name())]),
                tape.OneIn(3) ? null : tape.Of([.. world.Nodes.Keys]),
                tape.Of([.. world.Nodes.Keys])));
        }
    }

    private static ResourceObservation Observation(World world, Tape tape, string resource)
    {
        var state = tape.Of(
            ObservedState.Started, ObservedState.Started, ObservedState.Started, ObservedState.Failed,
            ObservedState.Stopped, ObservedState.StopFailed, ObservedState.Unknown);
        var failed = state is not (ObservedState.Started or ObservedState.Unknown) || tape.OneIn(6);
        return new ResourceObservation
        {
            Resource = resource,
            State = state,
            Digest = Digest,
            Pending = tape.OneIn(6) ? state switch
            {
                ObservedState.Started or ObservedState.Failed => ActionKind.Stop,
                ObservedState.Stopped => ActionKind.Start,
                ObservedState.Unknown => ActionKind.Probe,
                _ => null,
            } : null,
            FailureCount = failed ? 1 + tape.Below(3) : 0,
            LastFailure = !failed ? null : new FailureRecord(
                tape.Of(Operation.Monitor, Operation.Start, Operation.Stop),
                world.Now - TimeSpan.FromSeconds(tape.Of(1, 20, 100)),
                tape.Of(FailureScope.Passing, FailureScope.Passing, FailureScope.Node, FailureScope.Cluster)),
        };
    }
}
