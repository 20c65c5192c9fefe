namespace Microkernel.Model;

/// <summary>Agents of fence devices that the core carries out itself: no fencing driver runs them.</summary>
public static class BuiltInDevices
{
    /// <summary>Waits until a node's own watchdog must have reset it.</summary>
    public const string Watchdog = "watchdog";

    /// <summary>The same for one of two nodes: a lease outside of both decides which.</summary>
    public const string Arbiter = "arbiter";

    /// <summary>Tells whether an agent is one of them.</summary>
    public static bool Has(string agent) => agent is Watchdog or Arbiter;
}
