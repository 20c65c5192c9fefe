using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Tests.Properties;
using Microkernel.Scheduling.Tests.Worlds;
using Microkernel.V1;

namespace Microkernel.Scheduling.Tests.Differential;

/// <summary>Makes clusters of what Pacemaker and we mean the same by: what differs on purpose is left out.</summary>
internal static class PlainWorldGenerator
{
    public static World Make(Tape tape)
    {
        var world = new World();
        world.Cluster.PlacementStrategy = PlacementStrategy.None;
        var nodes = 2 + tape.Below(4);
        for (var i = 0; i < nodes; i++)
        {
            world.Nodes[$"n{i}"] = new NodeObservation
            {
                Name = $"n{i}",
                Id = (uint)i + 1,
                Condition = i == 0 ? NodeCondition.Online : tape.Of(
                    NodeCondition.Online, NodeCondition.Online, NodeCondition.Online, NodeCondition.Online,
                    NodeCondition.Unclean, NodeCondition.Offline),
                Standby = i > 0 && tape.OneIn(8),
            };
        }

        world[WorldCib.Fence] = new V1.Object { Resource = Resource(100) };
        for (var i = 2 + tape.Below(8); i > 0; i--)
        {
            var resource = Resource(tape.Of(100, 100, 100, 0, 1000));
            resource.TargetRole = tape.OneIn(12) ? TargetRole.Stopped : TargetRole.Unspecified;
            resource.Managed = !tape.OneIn(15);
            resource.Priority = tape.Of(0, 0, 0, 5);
            resource.MigrationThreshold = (uint)tape.Of(0, 0, 2);
            world[$"r{i}"] = new V1.Object { Resource = resource };
        }

        AddGroups(world, tape);
        AddClones(world, tape);
        AddConstraints(world, tape);
        AddObservations(world, tape);
        return world;
    }

    private static ResourceSpec Resource(int stickiness) =>
        new() { Agent = "ocf:pacemaker:Dummy", Stickiness = stickiness };

    private static void AddGroups(World world, Tape tape)
    {
        var names = world.Resources.Where(n => n != WorldCib.Fence).ToList();
        for (var i = tape.Below(3); i > 0 && names.Count >= 2; i--)
        {
            var members = names.GetRange(0, Math.Min(2 + tape.Below(2), names.Count));
            names.RemoveRange(0, members.Count);

            // Members take the group's priority in Pacemaker.
            members.ForEach(m => world[m].Resource.Priority = 0);

            // Groups stand after single resources in an exported CIB, and who stands first chooses first.
            world[$"s{i}"] = new V1.Object { Group = new GroupSpec { Members = { members } } };
        }
    }

    private static void AddClones(World world, Tape tape)
    {
        foreach (var name in world.Resources.Where(r => r != WorldCib.Fence && world.GroupOf(r) is null).ToList())
        {
            if (tape.OneIn(5))
            {
                world[name].Resource.Clone_ =
                    new CloneSpec { Promotable = tape.OneIn(2) ? new PromotableSpec() : null };
            }
        }
    }

    private static void AddConstraints(World world, Tape tape)
    {
        var things = world.Resources.Where(r => r != WorldCib.Fence && world.GroupOf(r) is null)
            .Concat(world.Groups.Select(g => g.Metadata.Name)).ToList();
        tape.Shuffle(things);
        for (var i = tape.Below(5); i > 0; i--)
        {
            Add(world, $"l{i}", new V1.Object
            {
                Location = new LocationSpec
                {
                    Resource = tape.Of([.. things]),
                    Node = tape.Of([.. world.Nodes.Keys]),
                    Score = tape.Of(50, 500, -50, Scores.MinusInfinity, Scores.Infinity),
                },
            });
        }

        for (var i = tape.Below(5); i > 0 && things.Count > 1; i--)
        {
            var dependent = 1 + tape.Below(things.Count - 1);
            Add(world, $"c{i}", new V1.Object
            {
                Colocation = new ColocationSpec
                {
                    Resource = things[dependent],
                    With = things[tape.Below(dependent)],
                    Score = tape.Of(Scores.Infinity, Scores.Infinity, Scores.MinusInfinity, 200, -200),
                },
            });
        }

        for (var i = tape.Below(5); i > 0 && things.Count > 1; i--)
        {
            var then = 1 + tape.Below(things.Count - 1);
            Add(world, $"o{i}", new V1.Object
            {
                Order = new OrderSpec
                {
                    First = things[tape.Below(then)],
                    Then = things[then],
                    Kind = tape.OneIn(4) ? OrderKind.Optional : OrderKind.Mandatory,
                    Symmetrical = !tape.OneIn(5),
                },
            });
        }
    }

    private static void Add(World world, string name, V1.Object constraint)
    {
        world[name] = constraint;
        if (ObjectValidator.ValidateSet([.. world.Objects]).Count > 0)
        {
            world.Declared.Remove(name);
        }
    }

    private static void AddObservations(World world, Tape tape)
    {
        var up = world.Nodes.Values.Where(n => n.Condition is NodeCondition.Online or NodeCondition.Unclean)
            .Select(n => n.Name).ToArray();
        var digest = DefinitionDigest.Of(Resource(0));
        foreach (var resource in world.Resources.Where(_ => !tape.OneIn(3)).ToList())
        {
            var fails = resource != WorldCib.Fence && tape.OneIn(5);
            foreach (var node in world.CloneOf(resource) is null ? [tape.Of(up)] : up.Where(_ => !tape.OneIn(3)))
            {
                world.Seen[(node, resource)] = new ResourceObservation
                {
                    Resource = resource,
                    Digest = digest,
                    State = fails ? ObservedState.Failed : ObservedState.Started,
                    FailureCount = fails ? 1 + tape.Below(3) : 0,
                    LastFailure = fails ? new FailureRecord(Operation.Monitor, world.Now) : null,
                };
            }
        }

        foreach (var resource in world.Resources.Where(r => world.CloneOf(r)?.Promotable is not null))
        {
            foreach (var node in world.Nodes.Keys)
            {
                world.PromotionScores[(node, resource)] = 5 * (1 + tape.Below(3));
            }
        }
    }
}
