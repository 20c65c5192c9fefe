namespace Simulation.Cluster.Faults;

/// <summary>How an agent does what it is told.</summary>
internal enum AgentMood
{
    Well,

    /// <summary>It takes long.</summary>
    Slow,

    /// <summary>A start or a stop does not work, or a look cannot tell.</summary>
    Fails,

    /// <summary>It does nothing until its time is over.</summary>
    Hangs,

    /// <summary>
    /// It does its work and reports a failure, or a recurring look reports the opposite of what is so.
    /// </summary>
    Lies,

    /// <summary>It takes a minute or two.</summary>
    Long,

    /// <summary>It cannot be killed when its time is over, and does its work later.</summary>
    Stuck,

    /// <summary>It does nothing, and reports that its program is not installed.</summary>
    NotInstalled,

    /// <summary>A stop deletes the pid file and fails. The agent no longer sees the daemon, which lives on.</summary>
    LosesPidFile,

    /// <summary>It waits for a processor, and needs three times its timeout.</summary>
    Starved,
}

/// <summary>How the power switch does what it is told.</summary>
internal enum PowerMood
{
    Well,
    Refuses,
    Hangs,

    /// <summary>It answers that it failed, and switches some seconds later.</summary>
    Late,
}
