using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.Scheduling.Tests.Worlds;
using Microkernel.V1;
using static Microkernel.V1.Object;

namespace Microkernel.Scheduling.Tests.Properties;

/// <summary>Makes clusters of all sorts, most of them in some trouble.</summary>
internal static class WorldGenerator
{
    private const string Memory = "memory";

    public static World Make(Tape tape)
    {
        var world = new World { Quorate = !tape.OneIn(8) };
        world.Cluster.FencingEnabled = !tape.OneIn(5);
        world.Cluster.Maintenance = tape.OneIn(15);
        world.Cluster.NoQuorumPolicy =
            tape.Of(NoQuorumPolicy.Stop, NoQuorumPolicy.Freeze, NoQuorumPolicy.Ignore, NoQuorumPolicy.Demote);
        var isScarce = tape.OneIn(5);
        for (var i = 1 + tape.Below(4); i > 0; i--)
        {
            AddNode(world, tape, i, isScarce);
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
        AddObservations(world, tape);
        return world;
    }

    private static void AddNode(World world, Tape tape, int number, bool isScarce)
    {
        var name = $"n{number}";
        world.Nodes[name] = new NodeObservation
        {
            Name = name,
            Id = (uint)number,
            Condition = tape.Of(
                NodeCondition.Online, NodeCondition.Online, NodeCondition.Online, NodeCondition.Online,
                NodeCondition.Unclean, NodeCondition.Offline, NodeCondition.Joining, NodeCondition.Unknown),
            Standby = tape.OneIn(8),
            Maintenance = tape.OneIn(12),
            Witness = tape.OneIn(12),
            Capacity = isScarce ? new Dictionary<string, int> { [Memory] = tape.Of(8, 4, 16) }
                : new Dictionary<string, int>(),
        };
        if (tape.OneIn(6))
        {
            world.UnprobedNodes.Add(name);
        }
    }

    private static ResourceSpec Resource(World world, Tape tape, bool isScarce)
    {
        var resource = World.PlainResource(tape.Of("d1", "d1", "d1", "d2"));
        resource.TargetRole = tape.OneIn(10) ? TargetRole.Stopped : TargetRole.Unspecified;
        resource.Managed = !tape.OneIn(12);
        resource.Stickiness = tape.Of(100, 100, 1, Scores.Infinity);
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
        string[] nodes = [.. world.Nodes.Keys];
        for (var i = tape.Below(4); i > 0; i--)
        {
            AddIfValid(world, $"l{i}", new V1.Object
            {
                Location = new LocationSpec
                {
                    Resource = tape.Of(things),
                    Node = tape.Of(nodes),
                    Score = tape.Of(100, 500, Scores.MinusInfinity, Scores.Infinity),
                },
            });
        }

        for (var i = tape.Below(4); i > 0; i--)
        {
            // Two rules for one pair contradict each other or are one too many.
            var pair = new[] { tape.Of(things), tape.Of(things) };
            var score = tape.Of(Scores.Infinity, Scores.Infinity, Scores.MinusInfinity, 200, -200);
            if (!world.Of(SpecOneofCase.Colocation).Any(c =>
                pair.Contains(c.Colocation.Resource) && pair.Contains(c.Colocation.With)))
            {
                AddIfValid(world, $"c{i}", new V1.Object
                {
                    Colocation = new ColocationSpec { Resource = pair[0], With = pair[1], Score = score },
                });
            }
        }

        for (var i = tape.Below(4); i > 0; i--)
        {
            AddIfValid(world, $"o{i}", new V1.Object
            {
                Order = new OrderSpec
                {
                    First = tape.Of(things),
                    Then = tape.Of(things),
                    Kind = tape.OneIn(4) ? OrderKind.Optional : OrderKind.Mandatory,
                    Symmetrical = !tape.OneIn(4),
                },
            });
        }
    }

    private static void AddIfValid(World world, string name, V1.Object constraint)
    {
        world[name] = constraint;
        if (ObjectValidator.ValidateSet([.. world.Objects]).Count > 0)
        {
            world.Declared.Remove(name);
        }
    }

    private static void AddObservations(World world, Tape tape)
    {
        foreach (var resource in world.Resources.SelectMany(world.NamesOf).Append("orphan").ToList())
        {
            // Usually active once, sometimes nowhere or twice.
            for (var copies = tape.Of(1, 1, 1, 0, 2); copies > 0; copies--)
            {
                var node = tape.Of([.. world.Nodes.Keys]);
                world.Seen[(node, resource)] = Observation(world, tape, resource);
            }

            if (world.CloneOf(resource.Split(':')[0]) is { Promotable: not null })
            {
                world.PromotionScores[(tape.Of([.. world.Nodes.Keys]), resource)] = tape.Of(5, 100);
            }
        }

        if (tape.OneIn(5))
        {
            world.Moves.Add(new MoveWish(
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
            Digest = World.DigestOf("d1"),
            Pending = tape.OneIn(6) ? state switch
            {
                ObservedState.Started or ObservedState.Failed => ActionKind.Stop,
                ObservedState.Stopped => ActionKind.Start,
                ObservedState.Unknown => ActionKind.Probe,
                _ => null,
            } : null,
            FailureCount = failed ? 1 + tape.Below(3) : 0,
            LastFailure = !failed ? null : new FailureRecord(
                tape.Of(FailedOperation.Monitor, FailedOperation.Start, FailedOperation.Stop),
                world.Now - TimeSpan.FromSeconds(tape.Of(1, 20, 100)),
                tape.Of(FailureScope.Passing, FailureScope.Passing, FailureScope.Node, FailureScope.Cluster)),
        };
    }
}
