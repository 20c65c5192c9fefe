namespace Microkernel.Cli.Bootstrap;

/// <summary>What a node must know that is set up on a host of a running Pacemaker.</summary>
internal static class Corosync
{
    /// <summary>
    /// Port for our heartbeats, above the eight of corosync's links. Both share a port that is taken, and the later one
    /// gets the packets: on the default port corosync would lose its peers, and Pacemaker would fence them.
    /// </summary>
    public const uint PortBeside = 5415;

    /// <summary>Gets whether it runs on this host.</summary>
    public static bool Runs => File.Exists("/run/corosync.pid");
}
