using Microkernel.Driver;
using Microkernel.Model;
using Microkernel.Model.Reports;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>What a node reports of its half of a pool, in MiB.</summary>
public sealed record PoolHalf(long Size, long Free, IReadOnlyDictionary<string, long> Volumes);

/// <summary>A pool as it is declared and reported.</summary>
public sealed record Pool(V1.Object Declared, GetStatusResponse Status)
{
    public string Name => Declared.Name();

    public IReadOnlyList<string> Nodes =>
    [
        .. Status.Nodes.Select(node => node.Name).Order(StringComparer.Ordinal)
            .Where(node => Declared.Resource.Parameters.ContainsKey($"on.{node}.address")),
    ];

    /// <summary>The nodes on which it runs with its disk.</summary>
    public IReadOnlyList<string> Serving => [.. Nodes.Where(node => On(node) is not null)];

    /// <summary>The nodes on which it runs, with or without its disk.</summary>
    public IReadOnlyList<string> Running => [.. Nodes.Where(node => On(node) is not null || RunsOn(node))];

    /// <summary>The volumes of which a node has a copy, whether they are declared or not.</summary>
    public IEnumerable<string> Stored => Nodes.SelectMany(node => On(node)?.Volumes.Keys ?? []).Distinct();

    /// <summary>Returns the space that a volume takes with its metadata, as the driver allocates it.</summary>
    public static long FootprintOf(long sizeMiB) =>
        sizeMiB == 0 ? 0 : InExtents(sizeMiB) + InExtents((InExtents(sizeMiB) / 32768) + 2);

    public static long InExtents(long sizeMiB) => (sizeMiB + 3) / 4 * 4;

    public bool RunsOn(string node) => Status.Resources.Where(resource => resource.Name == Name)
        .SelectMany(resource => resource.Instances).Any(one => one.Node == node && one.State == RunState.Started);

    /// <summary>Returns a node's half; null while the pool does not run there, or its disk is lost.</summary>
    public PoolHalf? On(string node) =>
        Status.Nodes.FirstOrDefault(one => one.Name == node && one.IsPresent())?.EffectivePool(Name) is { } space
            ? new PoolHalf(
                space.SizeBytes >> 20, space.FreeBytes >> 20,
                space.VolumeBytes.ToDictionary(volume => volume.Key, volume => volume.Value >> 20))
            : null;

    /// <exception cref="MistakeException">A node does not report its half.</exception>
    public void RequireWhole()
    {
        if (Nodes.FirstOrDefault(node => On(node) is null) is { } node)
        {
            throw Mistakes.Refused(
                "", $"The pool {Name} is not available on {node}",
                "See 'mkctl status'.");
        }
    }

    /// <exception cref="MistakeException">No node reports its half.</exception>
    public Pool RequireServing()
    {
        if (Serving.Count == 0)
        {
            RequireWhole();
        }

        return this;
    }

    /// <summary>Has a new volume filled on one node, if the other's half is missing.</summary>
    /// <exception cref="MistakeException">Its data is not new, or is to come from that other node.</exception>
    public void ChooseSource(V1.Object volume)
    {
        var parameters = volume.Resource.Parameters;
        if (Serving is not [var only] || Stored.Contains(volume.Name())
            || parameters.GetValueOrDefault("source", only) != only)
        {
            RequireWhole();
            return;
        }

        parameters["source"] = only;
        parameters[StorageObjects.CreateAlone] = "true";
    }

    /// <summary>Refuses volumes that do not fit. Those that are declared and not yet allocated count too.</summary>
    /// <param name="volumes">All volumes of the pool, as they are to be.</param>
    /// <param name="field">The field to blame.</param>
    public void RequireRoom(IReadOnlyList<V1.Object> volumes, string field)
    {
        foreach (var node in Serving)
        {
            var half = On(node)!;
            var needed = volumes.Sum(volume => Math.Max(
                0, FootprintOf(Storage.SizeOf(volume)) - FootprintOf(half.Volumes.GetValueOrDefault(volume.Name()))));
            if (needed > half.Free)
            {
                throw Mistakes.Refused(
                    field,
                    $"The pool {Name} has {AgentSize.Format(half.Free)} free on {node}, which is "
                        + $"{AgentSize.Format(needed - half.Free)} too little",
                    "Choose a smaller size, or see 'mkctl volume list' for what takes the space.");
            }
        }
    }
}
