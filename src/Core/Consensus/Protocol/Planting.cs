using System.Diagnostics;

#if PLANTED_DEFECTS
// packaging/dist.proj refuses an assembly that has this text.
[assembly: System.Reflection.AssemblyMetadata("PlantedDefects", "planted defects are compiled in")]
#endif

namespace Microkernel.Consensus.Protocol;

/// <summary>The only way in which the simulator's <see cref="PlantedDefects"/> take effect.</summary>
internal static class Planting
{
    /// <summary>
    /// Replaces a right value by a wrong one if a defect is among those planted. Without the symbol the compiler leaves
    /// out each call, with its arguments.
    /// </summary>
    [Conditional("PLANTED_DEFECTS")]
    public static void Plant<T>(this PlantedDefects planted, PlantedDefects defect, ref T value, T wrong)
    {
        if ((planted & defect) != 0)
        {
            value = wrong;
        }
    }
}
