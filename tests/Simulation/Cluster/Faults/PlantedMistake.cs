namespace Simulation.Cluster.Faults;

/// <summary>
/// Well-known mistakes of cluster managers, planted where a core reads the world or writes of it, to show that they are
/// found.
/// </summary>
internal enum PlantedMistake
{
    None,

    /// <summary>A look that cannot tell is taken for "stopped".</summary>
    UnsureLookIsStopped,

    /// <summary>A stop that failed is taken for "stopped".</summary>
    FailedStopIsStopped,

    /// <summary>A start that failed counts as never begun.</summary>
    FailedStartNeverBegan,

    /// <summary>An action counts as ended when it has only begun.</summary>
    EndsEarly,

    /// <summary>After a restart of the core everything counts as stopped without a look.</summary>
    RestartIsClean,

    /// <summary>A node that a fence device could not verify off counts as off.</summary>
    UnverifiedIsOff,

    /// <summary>A node that a fence device refuses to switch counts as off.</summary>
    RefusedIsOff,

    /// <summary>A node that is silent counts as off.</summary>
    SilenceIsDeath,

    /// <summary>After a failed fencing no device is ever used again.</summary>
    FencingGivenUp,

    /// <summary>What is to go first is not known.</summary>
    OrderForgotten,

    /// <summary>What belongs together is not known.</summary>
    ColocationForgotten,

    /// <summary>What makes up a group is not known.</summary>
    GroupForgotten,

    /// <summary>Some changes of what runs where are missed.</summary>
    ChangesMissed,

    /// <summary>What runs is never looked at again.</summary>
    NobodyWatches,

    /// <summary>An instance that is promoted is taken for one that is not.</summary>
    PromotedLooksStarted,

    /// <summary>A driver that comes back is not found.</summary>
    DriverNotFoundAgain,

    /// <summary>The kernel is not told that a host has failed which shared its locks.</summary>
    FailedPeerKept,

    /// <summary>A lockspace continues while its members change.</summary>
    LockspaceNotStopped,

    /// <summary>A promotion score that its agent takes back stays.</summary>
    ScoreKept,

    /// <summary>Some changes of resources are acknowledged and not stored.</summary>
    ChangeDropped,

    /// <summary>A driver knows nothing of the programs that the one before it started.</summary>
    ProgramsForgotten,

    /// <summary>Only the leader that ordered a stop knows of it.</summary>
    StopNotRecorded,

    /// <summary>A core does not know how long an action of the one before it may take.</summary>
    UnfinishedForgotten,

    /// <summary>A core does not know what a resource was started with before it.</summary>
    DefinitionForgotten,

    /// <summary>The declaration of a deleted resource is gone before its stop.</summary>
    DeletionForgotten,

    /// <summary>The end of maintenance has nothing probed.</summary>
    RefreshForgotten,

    /// <summary>A leader takes a node for online as long as its heartbeats arrive.</summary>
    HeardIsWell,

    /// <summary>A leader that cannot do its job stays in office.</summary>
    UnfitLeaderStays,

    /// <summary>One of two nodes that ran alone does so again after a boot.</summary>
    OldProofCounts,

    /// <summary>The members' certificates expire like any other.</summary>
    MembersExpire,

    /// <summary>A member's certificate that was renewed while a node was off is judged by that node's clock.</summary>
    RenewalsExpire,

    /// <summary>The arbiter takes back that a node has continued alone.</summary>
    AloneForgotten,

    /// <summary>After a failed stop, the agent's next answer is believed without a look at the host.</summary>
    LaterStopTrusted,
}
