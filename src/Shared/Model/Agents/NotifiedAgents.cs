namespace Microkernel.Model.Agents;

/// <summary>
/// Agents whose promotable clones get notifications without asking. By them DRBD learns that a peer was fenced; it
/// would otherwise hold all writes until its own timeout.
/// </summary>
public static class NotifiedAgents
{
    /// <summary>Tells whether an agent is one of them.</summary>
    public static bool Include(string? agent) => agent is "drbd:resource" or "drbd:volume";
}
