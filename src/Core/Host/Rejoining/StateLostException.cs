namespace Microkernel.Core.Rejoining;

/// <summary>The log in the data directory is not that of the node's member: the node has to rejoin.</summary>
internal sealed class StateLostException(string message) : Exception(message);
