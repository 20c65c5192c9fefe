namespace Microkernel.Kernel.Drivers;

/// <summary>The identity of this core in its handshake with drivers.</summary>
/// <param name="Cluster">Name of the cluster.</param>
/// <param name="Node">Name of this node.</param>
/// <param name="CoreEpoch">Raised at each start of the core.</param>
/// <param name="CoreVersion">Version of the core's software.</param>
/// <param name="CoreSocket">Where the core serves them.</param>
internal sealed record CoreHandshake(
    string Cluster, string Node, ulong CoreEpoch, string CoreVersion, string CoreSocket);
