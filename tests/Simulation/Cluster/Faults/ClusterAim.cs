namespace Simulation.Cluster.Faults;

/// <summary>A coincidence that independent random faults seldom produce.</summary>
internal enum ClusterAim
{
    None,

    /// <summary>A host goes into standby, and a stop there or a start elsewhere may fail.</summary>
    Moves,

    /// <summary>A host goes into standby while its core restarts, and its probes may fail.</summary>
    Probes,

    /// <summary>A host that runs something is cut off while the fence device fails.</summary>
    Fencing,

    /// <summary>A resource dies, and nothing else draws attention to it.</summary>
    Crashes,

    /// <summary>The driver of a host that runs something is killed.</summary>
    Drivers,

    /// <summary>A host that shares locks loses its power.</summary>
    Locks,

    /// <summary>A daemon is killed during a long start, and its host may go into standby.</summary>
    LongStarts,

    /// <summary>During a long stop, the resource is enabled again and the leader's core is killed.</summary>
    LongStops,

    /// <summary>The primary has to go just after a replica has returned.</summary>
    Replicas,

    /// <summary>A parameter changes while the core of the resource's host restarts.</summary>
    Changes,

    /// <summary>Months pass while a host is off, and it may boot with a wrong clock.</summary>
    Clocks,

    /// <summary>Two hosts are off in turn, each runs alone, and then they boot without a link.</summary>
    Survivors,
}
