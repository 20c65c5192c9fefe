using System.Text.RegularExpressions;
using Microkernel.Driver;
using Microkernel.Model;
using Microkernel.Model.Reports;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Workflows;

/// <summary>What a node reports of its copy of a volume.</summary>
public sealed record VolumeCopy(string Node, long SizeMiB, bool IsInUse, bool IsComplete);

/// <summary>The pools and volumes of a cluster at one moment.</summary>
public sealed partial record Storage(IReadOnlyList<Object> All, GetStatusResponse Status)
{
    public IEnumerable<Pool> Pools => OfAgent(StorageObjects.PoolAgent).Select(pool => new Pool(pool, Status));

    /// <exception cref="MistakeException">A pool or volume was renamed, so its data would seem abandoned.</exception>
    public static Storage Of(IReadOnlyList<Object> all, GetStatusResponse status)
    {
        var renamed = all.FirstOrDefault(o =>
            o.Resource?.Agent is StorageObjects.PoolAgent or StorageObjects.VolumeAgent
            && o.InstanceName() != o.Name());
        return renamed is null
            ? new(all, status)
            : throw Mistakes.Refused(
                "", $"{renamed.Name()} was renamed, but pools and volumes are found by their names",
                $"Give it its name back: mkctl rename {renamed.Name()} {renamed.InstanceName()}");
    }

    public static long SizeOf(Object volume) =>
        AgentSize.ParseMiB(volume.Resource.Parameters.GetValueOrDefault("size")) ?? 0;

    public static string PoolOf(Object volume) => volume.Resource.Parameters.GetValueOrDefault("pool") ?? "";

    /// <summary>The goal that the pools and volumes among some objects are ready, and the rest runs.</summary>
    public static WaitRequest GoalOf(IEnumerable<Object> objects)
    {
        var resources = objects.Where(one => one.Resource is not null).ToList();
        var byAgent = resources.ToLookup(one => one.Resource.Agent);
        var goal = new AwaitedStorage { Pools = { byAgent[StorageObjects.PoolAgent].Select(pool => pool.Name()) } };
        goal.VolumeBytes.Add(
            byAgent[StorageObjects.VolumeAgent].ToDictionary(one => one.Name(), one => SizeOf(one) << 20));
        goal.SingleCopies.Add(SingleCopiesOf(resources));
        goal.Users.Add(resources.Select(one => one.Name()).Except(goal.Pools).Except(goal.VolumeBytes.Keys));
        return new WaitRequest { Storage = goal };
    }

    /// <summary>Returns what a person has to know about new volumes among some objects.</summary>
    public static IEnumerable<string> NotesOn(IEnumerable<Object> objects) =>
        SingleCopiesOf(objects).GroupBy(one => one.Value, one => one.Key).Select(volumes =>
            $"Only {volumes.Key} has {string.Join(", ", volumes)} until the other side is back and has caught up.");

    public static List<VolumeCopy> CopiesOf(GetStatusResponse status, string volume) =>
    [
        .. from node in status.Nodes
           let copy = node.EffectiveVolume(volume)
           where node.IsPresent() && copy is not null
           select new VolumeCopy(node.Name, copy.SizeBytes >> 20, copy.Primary, copy.Complete),
    ];

    /// <summary>Returns a new name, which leaves room for suffixes within the drivers' limit of 40.</summary>
    public static string CheckName(string name, string field = "name") => NameForm().IsMatch(name)
        ? name
        : throw Mistakes.Invalid(
            field, name, "1 to 32 letters, digits and dashes, not beginning with LVM's 'snapshot' or 'pvmove'");

    public IEnumerable<Object> OfAgent(string agent) => All.Where(o => o.Resource?.Agent == agent);

    public IEnumerable<Object> VolumesIn(string pool) =>
        OfAgent(StorageObjects.VolumeAgent).Where(volume => PoolOf(volume) == pool);

    /// <exception cref="MistakeException">There is no such resource of that agent.</exception>
    public Object Find(string noun, string agent, string name, string field = "") =>
        OfAgent(agent).FirstOrDefault(o => o.Name() == name)
        ?? throw Mistakes.NotFound(
            field, $"There is no {noun} named '{name}'",
            $"The cluster has: {string.Join(", ", OfAgent(agent).Select(o => o.Name()).DefaultIfEmpty("none"))}.");

    public Pool PoolNamed(string name, string field = "pool") =>
        new(Find("pool", StorageObjects.PoolAgent, name, field), Status);

    public Pool PoolOfVolume(string name) => PoolNamed(PoolOf(Find("volume", StorageObjects.VolumeAgent, name)));

    /// <exception cref="MistakeException">One of the nodes is out of service, or lacks the driver.</exception>
    public void RequireDriver(string driver, IEnumerable<string> nodes)
    {
        foreach (var node in Status.Nodes.IntersectBy(nodes, node => node.Name))
        {
            if (!node.IsPresent() || node.Standby || node.Maintenance)
            {
                throw Mistakes.Refused(
                    "", $"{node.Name} is not in service", "See 'mkctl status'.");
            }

            if (node.Drivers.All(one => one.Name != driver))
            {
                throw Mistakes.Refused(
                    "", $"{node.Name} has no {driver} driver",
                    $"Install microkernel-driver-{driver} there.");
            }
        }
    }

    /// <summary>Fits new or changed volumes to what is there of their pools, or refuses them.</summary>
    public void Accommodate(IEnumerable<Object> changed, string field = "size")
    {
        foreach (var volumes in changed.Where(o => o.Resource?.Agent == StorageObjects.VolumeAgent).GroupBy(PoolOf))
        {
            var pool = PoolNamed(volumes.Key);
            foreach (var volume in volumes)
            {
                pool.ChooseSource(volume);
            }

            pool.RequireRoom([.. volumes.UnionBy(VolumesIn(pool.Name), volume => volume.Name())], field);
        }
    }

    /// <summary>Refuses new objects whose names are taken, also by the data of a deleted volume.</summary>
    public void RequireNew(IEnumerable<Object> objects, bool mayReuse)
    {
        foreach (var made in objects)
        {
            var name = made.Name();
            NewNames.Require(All, made.SpecCase, name);
            if (made.Resource?.Agent == StorageObjects.VolumeAgent
                && Pools.FirstOrDefault(pool => pool.Stored.Contains(name)) is { } holder
                && !(mayReuse && holder.Name == PoolOf(made)))
            {
                throw Mistakes.Refused(
                    "name", $"The pool {holder.Name} still holds the data of {name}",
                    $"Use that data again with --reuse, or remove it with 'mkctl volume destroy {name}'.");
            }
        }
    }

    private static Dictionary<string, string> SingleCopiesOf(IEnumerable<Object> objects) => objects
        .Where(one => one.Resource?.Agent == StorageObjects.VolumeAgent && one.Resource.Parameters.ContainsKey("source")
            && one.Resource.Parameters.GetValueOrDefault(StorageObjects.CreateAlone) == "true")
        .ToDictionary(one => one.Name(), one => one.Resource.Parameters["source"]);

    [GeneratedRegex(@"^(?!snapshot|pvmove)[A-Za-z0-9][A-Za-z0-9-]{0,31}\z")]
    private static partial Regex NameForm();
}
