using System.Globalization;
using Microkernel.Cli.Failures;
using Microkernel.Driver;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary>What a node reports of its half of a pool, in MiB.</summary>
internal sealed record PoolHalf(long Size, long Free, IReadOnlyDictionary<string, long> Volumes);

/// <summary>A pool as it is declared and reported.</summary>
internal sealed record Pool(V1.Object Declared, GetStatusResponse Status)
{
    public string Name => Declared.Name();

    public IReadOnlyList<string> Nodes =>
    [
        .. Status.Nodes.Select(node => node.Name).Order(StringComparer.Ordinal)
            .Where(node => Declared.Resource.Parameters.ContainsKey($"on.{node}.address")),
    ];

    /// <summary>The volumes of which a node has a copy, whether they are declared or not.</summary>
    public IEnumerable<string> Stored => Nodes.SelectMany(node => On(node)?.Volumes.Keys ?? []).Distinct();

    /// <summary>Returns the space that a volume takes with its metadata, as the driver allocates it.</summary>
    public static long FootprintOf(long sizeMiB) =>
        sizeMiB == 0 ? 0 : InExtents(sizeMiB) + InExtents((InExtents(sizeMiB) / 32768) + 2);

    public static long InExtents(long sizeMiB) => (sizeMiB + 3) / 4 * 4;

    /// <summary>Returns a node's half; null while the pool does not run there, or its disk is lost.</summary>
    public PoolHalf? On(string node) =>
        Status.Nodes.FirstOrDefault(one => one.Name == node && Storage.IsPresent(one))?.Attributes
            .GetValueOrDefault($"pool:{Name}")?.Split(' ') is [var size, var free, .. var volumes]
            ? new PoolHalf(
                Number(size), Number(free),
                volumes.Select(one => one.Split('=')).ToDictionary(pair => pair[0], pair => Number(pair[1])))
            : null;

    /// <exception cref="CommandFailure">A node does not report its half.</exception>
    public void RequireWhole()
    {
        if (Nodes.FirstOrDefault(node => On(node) is null) is { } node)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"The pool {Name} is not available on {node}; nothing was changed.",
                "See 'mkctl status'.");
        }
    }

    /// <summary>Refuses volumes that do not fit. Those that are declared and not yet allocated count too.</summary>
    /// <param name="volumes">All volumes of the pool, as they are to be.</param>
    public void RequireRoom(IReadOnlyList<V1.Object> volumes)
    {
        RequireWhole();
        foreach (var node in Nodes)
        {
            var half = On(node)!;
            var needed = volumes.Sum(volume => Math.Max(
                0, FootprintOf(Storage.SizeOf(volume)) - FootprintOf(half.Volumes.GetValueOrDefault(volume.Name()))));
            if (needed > half.Free)
            {
                throw new CommandFailure(
                    ExitCodes.Refused,
                    $"The pool {Name} has {AgentSize.Format(half.Free)} free on {node}, which is "
                        + $"{AgentSize.Format(needed - half.Free)} too little; nothing was changed.",
                    "Choose a smaller size, or see 'mkctl volume list' for what takes the space.");
            }
        }
    }

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}
