using Microkernel.Model;

namespace Microkernel.Import.Keepalived;

/// <summary>The scores with which addresses move between healthy hosts as nopreempt says.</summary>
/// <param name="Stickiness">Of each address.</param>
/// <param name="PerPriority">The score of one step of priority.</param>
/// <param name="PerWeight">The score of one step of a check's weight.</param>
/// <param name="Difference">How this differs from keepalived; null if it does not.</param>
internal sealed record Preemption(int Stickiness, int PerPriority, int PerWeight, string? Difference = null)
{
    private const int PriorityMax = 255;

    // One step of priority outweighs the stickiness of 1 that each address has.
    private static readonly Preemption Always = new(Stickiness: 1, PerPriority: 100, PerWeight: 100);

    /// <param name="copies">Each host's, the highest priority first.</param>
    /// <param name="addresses">How many move together.</param>
    public static Preemption Of(List<VirtualRouter> copies, int addresses)
    {
        if (copies.TrueForAll(copy => copy.Preempts))
        {
            return Always;
        }

        if (!copies.Exists(copy => copy.Preempts))
        {
            return Always with { Stickiness = Scores.Infinity };
        }

        const string Mixed = "the hosts differ in whether they preempt, and here one rule counts for all: ";
        if (copies[0].Preempts)
        {
            return Always with { Difference = Mixed + "the addresses always go to the best host" };
        }

        // The stickiness outweighs every priority, and any weight outweighs both.
        return new(
            Stickiness: (PriorityMax / addresses) + 1, PerPriority: 1, PerWeight: 1000,
            Mixed + "the addresses do not move back, but leave any host whose check fails");
    }
}
