using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>A step in making a host's copy of a volume. LVM makes each of its own changes atomically.</summary>
internal enum CopyStep
{
    /// <summary>Creates the logical volume for the metadata, tagged as unfinished.</summary>
    AllocateMetadata,

    /// <summary>Tags metadata whose data is gone, which would otherwise declare new space up to date.</summary>
    DiscardMetadata,

    AllocateData,

    WriteMetadata,

    /// <summary>Removes the tag. DRBD gets the copy only after this.</summary>
    Finish,
}

/// <summary>Decides from a pool's contents alone what a copy lacks, so any step may be interrupted. Pure.</summary>
internal static class CopySteps
{
    /// <summary>Without a size, only a copy that exists is taken.</summary>
    /// <exception cref="ResourceActionException">It does not fit, or its name is taken.</exception>
    public static IReadOnlyList<CopyStep> Missing(PoolContents pool, string volume, long? sizeMiB)
    {
        var metadata = pool.Parts.GetValueOrDefault(PoolContents.MetadataOf(volume));
        if (pool.Parts.ContainsKey(volume))
        {
            return metadata switch
            {
                null => throw new ResourceActionException(
                    Outcome.FailedHere, $"the pool has a logical volume {volume} that the cluster did not create"),
                { IsUnfinished: true } => [CopyStep.WriteMetadata, CopyStep.Finish],
                _ => [],
            };
        }

        RequireRoom(pool, volume, sizeMiB
            ?? throw new ResourceActionException($"a new copy of {volume} needs the pool on the other host"));
        return
        [
            metadata is null ? CopyStep.AllocateMetadata : CopyStep.DiscardMetadata,
            CopyStep.AllocateData, CopyStep.WriteMetadata, CopyStep.Finish,
        ];
    }

    public static void RequireRoom(PoolContents pool, string volume, long sizeMiB)
    {
        var needed = pool.NeededMiB(volume, sizeMiB);
        if (needed > pool.FreeMiB)
        {
            throw new ResourceActionException(
                Outcome.FailedHere, $"{volume} needs {needed} MiB more, and its pool has {pool.FreeMiB} MiB free");
        }
    }
}
