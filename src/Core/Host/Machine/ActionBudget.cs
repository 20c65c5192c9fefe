namespace Microkernel.Core.Machine;

/// <summary>How many agents' actions a node runs at one time. Pure.</summary>
internal static class ActionBudget
{
    /// <summary>
    /// Twice the processors on a quiet host, as agents wait about as much as they compute; down to a quarter of them
    /// while others wait for a processor. Never below two: one action that hangs does not hold up everything.
    /// </summary>
    /// <param name="processors">Processors that this host has.</param>
    /// <param name="pressure">Share of the time in which something waited for a processor, 0 to 1.</param>
    /// <param name="declared">What the cluster's configuration says; 0 leaves it to the host.</param>
    public static int Of(int processors, double pressure, int declared = 0)
    {
        if (declared > 0)
        {
            return declared;
        }

        var most = Math.Max(2, 2 * processors);
        var least = Math.Max(2, processors / 4);
        return most - (int)Math.Round((most - least) * Math.Clamp(pressure, 0, 1));
    }
}
