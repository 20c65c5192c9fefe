using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Driver;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary>What a node reports of its copy of a volume.</summary>
internal sealed record VolumeCopy(string Node, long SizeMiB, bool IsInUse, bool IsComplete);

/// <summary>The pools and volumes of a cluster at one moment.</summary>
internal sealed partial record Storage(IReadOnlyList<Object> All, GetStatusResponse Status)
{
    public IEnumerable<Pool> Pools => OfAgent(StorageObjects.PoolAgent).Select(pool => new Pool(pool, Status));

    /// <exception cref="CommandFailure">A pool or volume was renamed, so its data would seem abandoned.</exception>
    public static async Task<Storage> ReadAsync(CommandSession session, CancellationToken cancellation)
    {
        var all = await DeclaredObjects.ListAsync(session, null, cancellation);
        var renamed = all.FirstOrDefault(o =>
            o.Resource?.Agent is StorageObjects.PoolAgent or StorageObjects.VolumeAgent
            && o.InstanceName() != o.Name());
        return renamed is null
            ? new(all, await session.ReadStatusAsync("Reading", cancellation))
            : throw new CommandFailure(
                ExitCodes.Refused, $"{renamed.Name()} was renamed, but pools and volumes are found by their names.",
                $"Give it its name back: mkctl rename {renamed.Name()} {renamed.InstanceName()}");
    }

    /// <summary>A node also counts as joining while it is probed for a resource that was just declared.</summary>
    public static bool IsPresent(NodeStatus node) => node.State is NodeState.Online or NodeState.Joining;

    public static long SizeOf(Object volume) =>
        AgentSize.ParseMiB(volume.Resource.Parameters.GetValueOrDefault("size")) ?? 0;

    public static string PoolOf(Object volume) => volume.Resource.Parameters.GetValueOrDefault("pool") ?? "";

    public static List<VolumeCopy> CopiesOf(GetStatusResponse status, string volume) =>
    [
        .. from node in status.Nodes
           let words = node.Attributes.GetValueOrDefault($"volume:{volume}")?.Split(' ')
           where IsPresent(node) && words is { Length: >= 3 }
           select new VolumeCopy(
               node.Name, long.Parse(words[0], CultureInfo.InvariantCulture), words[1] == "Primary",
               words[2] == "complete"),
    ];

    /// <summary>Returns a new name, which leaves room for suffixes within the drivers' limit of 40.</summary>
    public static string CheckName(string name, string option = "NAME") => NameForm().IsMatch(name)
        ? name
        : throw CommandFailure.Usage(
            option, name, "1 to 32 letters, digits and dashes, not beginning with LVM's 'snapshot' or 'pvmove'");

    /// <summary>Reads "POOL:SIZE" as the parameters of a volume.</summary>
    public static Dictionary<string, string> ParseSpace(string option, string text) =>
        text.Split(':') is [var pool, var size] && AgentSize.ParseMiB(size) is not null
            ? new() { ["pool"] = pool, ["size"] = size }
            : throw CommandFailure.Usage(option, text, "a pool and a size in M, G or T, such as fast:20G");

    public IEnumerable<Object> OfAgent(string agent) => All.Where(o => o.Resource?.Agent == agent);

    public IEnumerable<Object> VolumesIn(string pool) =>
        OfAgent(StorageObjects.VolumeAgent).Where(volume => PoolOf(volume) == pool);

    /// <exception cref="CommandFailure">There is no such resource of that agent.</exception>
    public Object Find(string noun, string agent, string name) => OfAgent(agent).FirstOrDefault(o => o.Name() == name)
        ?? throw new CommandFailure(
            ExitCodes.NotFound, $"There is no {noun} named '{name}'.",
            $"The cluster has: {string.Join(", ", OfAgent(agent).Select(o => o.Name()).DefaultIfEmpty("none"))}.");

    public Pool PoolNamed(string name) => new(Find("pool", StorageObjects.PoolAgent, name), Status);

    /// <exception cref="CommandFailure">One of the nodes is out of service, or lacks the driver.</exception>
    public void RequireDriver(string driver, IEnumerable<string> nodes)
    {
        foreach (var node in Status.Nodes.IntersectBy(nodes, node => node.Name))
        {
            if (!IsPresent(node) || node.Standby || node.Maintenance)
            {
                throw new CommandFailure(
                    ExitCodes.Refused, $"{node.Name} is not in service; nothing was changed.", "See 'mkctl status'.");
            }

            if (node.Drivers.All(one => one.Name != driver))
            {
                throw new CommandFailure(
                    ExitCodes.Refused, $"{node.Name} has no {driver} driver; nothing was changed.",
                    $"Install microkernel-driver-{driver} there.");
            }
        }
    }

    /// <summary>Refuses new or changed volumes that do not fit into their pools.</summary>
    public void RequireRoom(IEnumerable<Object> changed)
    {
        foreach (var pool in changed.Where(o => o.Resource?.Agent == StorageObjects.VolumeAgent).GroupBy(PoolOf))
        {
            PoolNamed(pool.Key).RequireRoom([.. pool.UnionBy(VolumesIn(pool.Key), volume => volume.Name())]);
        }
    }

    /// <summary>Refuses new objects whose names are taken, also by the data of a deleted volume.</summary>
    public void RequireNew(IEnumerable<Object> objects, bool mayReuse)
    {
        foreach (var made in objects)
        {
            var name = made.Name();
            Create.CreateCommand.Refuse(All, made.SpecCase, name);
            if (made.Resource?.Agent == StorageObjects.VolumeAgent
                && Pools.FirstOrDefault(pool => pool.Stored.Contains(name)) is { } holder
                && !(mayReuse && holder.Name == PoolOf(made)))
            {
                throw new CommandFailure(
                    ExitCodes.Refused, $"The pool {holder.Name} still holds the data of {name}; nothing was changed.",
                    $"Use that data again with --reuse, or remove it with 'mkctl volume destroy {name}'.");
            }
        }
    }

    [GeneratedRegex(@"^(?!snapshot|pvmove)[A-Za-z0-9][A-Za-z0-9-]{0,31}\z")]
    private static partial Regex NameForm();
}
