using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Workflows;

/// <summary>The objects that declare pools and volumes.</summary>
public static class StorageObjects
{
    public const string PoolAgent = "drbd:pool", VolumeAgent = "drbd:volume";

    /// <summary>The parameter with which a volume's source fills it without the other node.</summary>
    public const string CreateAlone = "create-alone";

    private static readonly Duration Minute = Duration.FromTimeSpan(TimeSpan.FromMinutes(1));

    public static Object[] Pool(string name, IReadOnlyList<(string Node, string Disk, string Address)> hosts)
    {
        var pool = Resource(name, PoolAgent, []);
        pool.Resource.Clone_ = new CloneSpec { Max = 2 };
        pool.Resource.Operations.Add(new OperationSpec { Operation = Operation.Monitor, Interval = Minute });
        foreach (var (node, disk, address) in hosts)
        {
            pool.Resource.Parameters[$"on.{node}.disk"] = disk;
            pool.Resource.Parameters[$"on.{node}.address"] = address;
        }

        return [pool, .. hosts.Select(host => OnlyOn(name, host.Node))];
    }

    public static Object[] Volume(string name, Dictionary<string, string> parameters)
    {
        var volume = Resource(name, VolumeAgent, parameters);
        var isForGuest = parameters.GetValueOrDefault("promoted-by") == "guest";
        volume.Resource.Clone_ = new CloneSpec { Max = 2, Notify = true, Promotable = isForGuest ? null : new() };
        return [volume, .. Needs(name, parameters["pool"])];
    }

    /// <summary>Mounts a volume where it is promoted.</summary>
    public static Object[] Mount(string volume, string directory)
    {
        var files = Resource(
            $"{volume}-files", "ocf:heartbeat:Filesystem",
            new() { ["device"] = $"/dev/microkernel/{volume}", ["directory"] = directory, ["fstype"] = "ext4" });
        return [files, .. Needs(files.Name(), volume, isPromoted: true)];
    }

    /// <summary>A start that failed is tried again after a minute.</summary>
    public static Object Resource(string name, string agent, Dictionary<string, string> parameters) => new()
    {
        Metadata = new() { Name = name },
        Resource = new ResourceSpec { Agent = agent, Parameters = { parameters }, FailureTimeout = Minute },
    };

    public static Object Secret(string name, string key, string value) =>
        new() { Metadata = new() { Name = name }, Secret = new() { Values = { [key] = value } } };

    /// <summary>Lets a clone run on a node, and on no node that is not named in this way.</summary>
    public static Object OnlyOn(string resource, string node) => new()
    {
        Metadata = new() { Name = $"{resource}-on-{node}" },
        Location = new() { Resource = resource, Node = node, Score = 1, Discovery = ResourceDiscovery.Exclusive },
    };

    /// <summary>Keeps a resource with another, and starts it afterwards.</summary>
    public static Object[] Needs(string resource, string clone, bool isPromoted = false) =>
    [
        new()
        {
            Metadata = new() { Name = $"{resource}-with-{clone}" },
            Colocation = new ColocationSpec
            {
                Resource = resource,
                With = clone,
                WithRole = isPromoted ? Role.Promoted : Role.Unspecified,
                Score = Scores.Infinity,
            },
        },
        new()
        {
            Metadata = new() { Name = $"{resource}-after-{clone}" },
            Order = isPromoted
                ? new()
                {
                    First = clone,
                    Then = resource,
                    FirstAction = OrderAction.Promote,
                    ThenAction = OrderAction.Start,
                }
                : new() { First = clone, Then = resource },
        },
    ];

    /// <summary>Returns resources together with the constraints that place them.</summary>
    public static List<Object> WithConstraints(IEnumerable<Object> all, params string[] resources) =>
    [
        .. all.Where(o => resources.Contains(
            o.Resource is null ? o.Location?.Resource ?? o.Colocation?.Resource ?? o.Order?.Then : o.Name())),
    ];
}
