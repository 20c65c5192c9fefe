namespace Microkernel.Consensus;

/// <summary>Whether a member keeps a link with another while it has nothing to send there.</summary>
internal enum LinkNeed
{
    /// <summary>It dials when it must, and keeps what there is.</summary>
    OnDemand,

    /// <summary>It dials at once: the other may be needed for an election at any moment.</summary>
    Always,

    /// <summary>The other may lead next. It dials after a random time, since many learners do.</summary>
    Standby,

    /// <summary>Neither votes. A link from the time when one did is closed.</summary>
    None,
}
