using Microkernel.EndToEnd.Hosts;

namespace Microkernel.EndToEnd.Comparison.Pair;

/// <summary>A cluster manager on two hosts.</summary>
internal interface IPairSystem
{
    string Name { get; }

    /// <summary>Gets a script that prints the state of the cluster, for the log.</summary>
    string StatusScript { get; }

    /// <summary>Boots the hosts, and follows the system's tutorial.</summary>
    Task SetUpAsync(PairSite site, CancellationToken ct);

    /// <summary>Returns whether a node has a quorum, and reports both nodes as online.</summary>
    Task<bool> SeesBothAsync(Host host, CancellationToken ct);

    /// <summary>Clears records of failures that would burden the next fault.</summary>
    Task CleanUpAsync(Host host, CancellationToken ct);
}
