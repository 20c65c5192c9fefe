namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Decides to delay the fencing of a lost node that is back and whose vote makes the quorum. Fencing it would end the
/// quorum before the proof is recorded or its power is restored, so it gets time to join; nothing that it ran starts
/// elsewhere meanwhile. Pure.
/// </summary>
internal static class QuorumCriticalNode
{
    /// <summary>Whether the leader has its quorum by a node.</summary>
    /// <param name="node">The node.</param>
    /// <param name="answering">The voters that answer the leader now, without the leader.</param>
    /// <param name="voters">How many vote. One of two continues alone once the other is fenced.</param>
    public static bool IsOf(string node, IReadOnlyCollection<string> answering, int voters) =>
        voters > 2 && answering.Contains(node) && answering.Count <= voters / 2;
}
