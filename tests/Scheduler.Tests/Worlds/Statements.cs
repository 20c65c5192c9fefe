using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using Enum = System.Enum;

namespace Microkernel.Scheduling.Tests.Worlds;

/// <summary>The statements of scenario files that change the world.</summary>
internal sealed class Statements(World world)
{
    private static readonly string[] Flags =
    [
        "stopped", "unmanaged", "migrates", "interleave", "ordered", "unique", "promotable", "notify", "promoted",
        "standby", "maintenance", "leaving", "witness", "fencing", "unprobed", "doubtful", "reloadable", "costly",
        "shut-out", "role-unknown", "claimed", "noncritical", "needs-no-fencing", "avoided", "fence-requested",
        "last-resort", "unfenceable", "was-primary", "lost-role",
    ];

    public void Do(string[] words)
    {
        switch (words)
        {
            case ["cluster", .. var options]:
                Array.ForEach(options, Cluster);
                break;
            case ["node", var name, var condition, .. var options]:
                Node(name, condition, Pairs(options));
                break;
            case ["resource", var name, .. var options]:
                world[name] = new V1.Object { Resource = Resource(Pairs(options)) };
                break;
            case ["group", var name, .. var members]:
                world[name] = new V1.Object { Group = new GroupSpec { Members = { members } } };
                Declare(members);
                break;
            case ["clone", var name, .. var options]:
                Clone(world[name], Pairs(options));
                break;
            case ["remove", _, var name]:
                world.Declared.Remove(name);
                break;
            case ["location" or "colocation" or "order", ..]:
                Constrain(words);
                break;
            case ["hold", var kind, var resource, "on", var node, .. var why]:
                world.Holds.Add(new Hold(
                    Enum.Parse<ActionKind>(kind, ignoreCase: true), node, resource == "-" ? "" : resource,
                    string.Join(' ', why)));
                break;
            case ["quorum", var how]:
                world.Quorate = how == "gained";
                break;
            case ["wait", var time]:
                world.Now += Time(time);
                break;
            case ["move", var resource, "to", var node]:
                world.Moves.Add(new RequestedMove(resource, node));
                break;
            case ["move", var resource, "away", "from", var node]:
                world.Moves.Add(new RequestedMove(resource, null, node));
                break;
            default:
                See(words);
                break;
        }
    }

    private void See(string[] words)
    {
        switch (words)
        {
            case ["seen", var resource, "on", var node, var state, .. var options]:
                world.Seen[(node, resource)] = Observation(resource, state, Pairs(options));
                break;
            case ["cleanup", var resource, "on", var node]:
                world.Seen[(node, resource)] = world.At((node, resource)) with { FailureCount = 0, LastFailure = null };
                break;
            case ["promotion", "of", var resource, "on", var node, "is", "worth", var score]:
                world.PromotionScores[(node, resource)] = Score(score);
                break;
            default:
                throw new FormatException($"Not a statement: {string.Join(' ', words)}");
        }
    }

    private void Constrain(string[] words)
    {
        world[words[1]] = words[2..] switch
        {
            [var resource, "on", var node, var score, .. var options] when words[0] == "location" => new V1.Object
            {
                Location = new LocationSpec
                {
                    Resource = resource,
                    Node = node,
                    Score = Score(score),
                    Role = options.Contains("promoted") ? Role.Promoted : Role.Unspecified,
                },
            },
            [var resource, "with", var with, var score, .. var options] when words[0] == "colocation" => new V1.Object
            {
                Colocation = new ColocationSpec
                {
                    Resource = resource,
                    With = with,
                    Score = Score(score),
                    WithRole = options.Contains("promoted") ? Role.Promoted : Role.Unspecified,
                },
            },
            [var first, "then", var then, .. var options] => new V1.Object
            {
                Order = new OrderSpec
                {
                    First = first,
                    Then = then,
                    Kind = options.Contains("optional") ? OrderKind.Optional
                        : options.Contains("serialize") ? OrderKind.Serialize : OrderKind.Mandatory,
                    Symmetrical = !options.Contains("asymmetrical") && !options.Contains("serialize"),
                    FirstAction = options.Contains("promoted") ? OrderAction.Promote
                        : options.Contains("demoted") ? OrderAction.Demote : OrderAction.Unspecified,
                    ThenAction = options.Contains("promoted") ? OrderAction.Start
                        : options.Contains("demoted") ? OrderAction.Stop : OrderAction.Unspecified,
                },
            },
            _ => throw new FormatException($"Not a constraint: {string.Join(' ', words)}"),
        };
    }

    private void Declare(string[] members)
    {
        foreach (var member in members.Where(m => !world.Declared.ContainsKey(m)))
        {
            world[member] = new V1.Object { Resource = Resource([]) };
        }
    }

    private void Cluster(string option)
    {
        switch (option)
        {
            case "no-fencing":
                world.Cluster.FencingEnabled = false;
                break;
            case "shutdown-lock":
                world.Cluster.ShutdownLock = true;
                world.Cluster.ShutdownLockLimit = Duration.FromTimeSpan(TimeSpan.FromMinutes(30));
                break;
            case "one-migration":
                world.Cluster.MigrationLimit = 1;
                break;
            case "maintenance" or "no-maintenance":
                world.Cluster.Maintenance = option == "maintenance";
                break;
            default:
                world.Cluster.NoQuorumPolicy = Enum.Parse<NoQuorumPolicy>(option, ignoreCase: true);
                break;
        }
    }

    private void Node(string name, string condition, Dictionary<string, string> options)
    {
        Dictionary<string, string> avoided = options.Remove("avoided") ? new() { [""] = "is at risk" } : [];
        if (options.Remove("no-link", out var address))
        {
            avoided[address] = "has no link";
            avoided[NodeObservation.EvenIfRunning(address)] = "has no link";
        }

        world.Nodes[name] = new NodeObservation
        {
            Name = name,
            Condition = Enum.Parse<NodeCondition>(condition, ignoreCase: true),
            Standby = options.Remove("standby"),
            Leaving = options.Remove("leaving"),
            Maintenance = options.Remove("maintenance"),
            Witness = options.Remove("witness"),
            Unfenced = !options.Remove("shut-out"),
            FenceUnderWay = options.Remove("fencing"),
            FenceRequested = options.Remove("fence-requested"),
            FencingObstacle = options.Remove("unfenceable") ? "it has no fence device" : "",
            Avoided = avoided,
            Capacity = options.Remove("memory", out var memory)
                ? new Dictionary<string, int> { ["memory"] = Score(memory) }
                : new Dictionary<string, int>(),
        };
        if (options.Remove("unprobed"))
        {
            world.UnprobedNodes.Add(name);
        }

        world.Nodes[name] = world.Nodes[name] with { Attributes = options };
    }

    private static ResourceSpec Resource(Dictionary<string, string> options)
    {
        var resource = World.PlainResource(options.GetValueOrDefault("digest", "d1"));
        resource.TargetRole = options.ContainsKey("stopped") ? TargetRole.Stopped : TargetRole.Unspecified;
        resource.Managed = !options.ContainsKey("unmanaged");
        resource.Critical = !options.ContainsKey("noncritical");
        resource.AllowMigrate = options.ContainsKey("migrates");
        resource.Requires = options.ContainsKey("needs-no-fencing") ? Requires.Nothing : resource.Requires;
        resource.Stickiness = Score(options.GetValueOrDefault("stickiness", "100"));
        resource.Priority = Score(options.GetValueOrDefault("priority", "0"));
        resource.MigrationThreshold = (uint)Score(options.GetValueOrDefault("threshold", "0"));
        resource.FailureTimeout =
            options.TryGetValue("failure-timeout", out var timeout) ? Duration.FromTimeSpan(Time(timeout)) : null;
        if (options.TryGetValue("memory", out var memory))
        {
            resource.Utilization["memory"] = Score(memory);
        }

        foreach (var operation in new[] { Operation.Start, Operation.Monitor, Operation.Stop })
        {
            if (options.TryGetValue($"on-{operation.ToString().ToLowerInvariant()}-fail", out var said))
            {
                resource.Operations.Add(new OperationSpec
                {
                    Operation = operation,
                    OnFail = Enum.Parse<OnFail>(said, ignoreCase: true),
                });
            }
        }

        return resource;
    }

    private static void Clone(V1.Object declared, Dictionary<string, string> options)
    {
        var clone = new CloneSpec
        {
            Interleave = options.ContainsKey("interleave"),
            Ordered = options.ContainsKey("ordered"),
            GloballyUnique = options.ContainsKey("unique"),
            Promotable = options.ContainsKey("promotable") ? new PromotableSpec() : null,
        };
        if (options.TryGetValue("max", out var max))
        {
            clone.Max = (uint)Score(max);
        }

        if (options.TryGetValue("node-max", out var nodeMax))
        {
            clone.NodeMax = (uint)Score(nodeMax);
        }

        if (declared.Resource is { } resource)
        {
            resource.Clone_ = clone;
        }
        else
        {
            declared.Group.Clone_ = clone;
        }
    }

    private ResourceObservation Observation(string resource, string state, Dictionary<string, string> options) => new()
    {
        Resource = resource,
        State = Enum.Parse<ObservedState>(state, ignoreCase: true),
        Digest = World.DigestOf(options.GetValueOrDefault("digest", "d1")),
        FailureCount = Score(options.GetValueOrDefault("failures", "0")),
        MayBePromoted = options.ContainsKey("promoted"),
        YieldsRole = options.ContainsKey("was-primary"),
        LostRole = options.ContainsKey("lost-role"),
        Doubtful = options.ContainsKey("doubtful"),
        Claimed = options.ContainsKey("claimed"),
        RoleUnknown = options.ContainsKey("role-unknown"),
        Reloadable = options.ContainsKey("reloadable"),
        MayNotFence = options.ContainsKey("costly"),
        FencesAsLastResort = options.ContainsKey("last-resort"),
        DependsOn = options.TryGetValue("after", out var after) ? after.Split(',') : [],
        Unfit = options.GetValueOrDefault("unfit")?.Replace('-', ' '),
        MigratedTo = options.GetValueOrDefault("moved-to"),
        MigratingTo = options.GetValueOrDefault("moving-to"),
        Utilization = options.TryGetValue("memory", out var memory)
            ? new ReportedUtilization(
                World.DigestOf(options.GetValueOrDefault("digest", "d1")),
                new Dictionary<string, int> { ["memory"] = Score(memory) })
            : null,
        Pending = options.TryGetValue("pending", out var pending)
            ? Enum.Parse<ActionKind>(pending, ignoreCase: true) : null,
        LastFailure = !options.TryGetValue("failed", out var operation) ? null : new FailureRecord(
            Enum.Parse<Operation>(operation, ignoreCase: true),
            world.Now,
            options.TryGetValue("useless", out var scope)
                ? Enum.Parse<FailureScope>(scope, ignoreCase: true) : FailureScope.Passing),
    };

    // Options come as words: a flag, or a key and its value.
    private static Dictionary<string, string> Pairs(string[] words)
    {
        var pairs = new Dictionary<string, string>();
        for (var i = 0; i < words.Length; i++)
        {
            pairs[words[i]] = Flags.Contains(words[i]) ? "" : words[++i];
        }

        return pairs;
    }

    private static int Score(string text) =>
        Scores.TryParse(text, out var score) ? score : throw new FormatException($"Not a score: {text}");

    private static TimeSpan Time(string text) =>
        TimeSpan.FromSeconds(double.Parse(text.TrimEnd('s'), CultureInfo.InvariantCulture));
}
