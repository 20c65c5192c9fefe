namespace Microkernel.EndToEnd.Comparison.Pair;

/// <summary>What happens to a pair.</summary>
internal enum FaultKind
{
    /// <summary>Nothing passes between the hosts, the BMCs and the client.</summary>
    SwitchRestart,

    /// <summary>One host reaches nothing. Its BMC has a cable of its own, and still answers.</summary>
    Unplugged,

    /// <summary>The hosts lose only each other, so both can send a request before either BMC acts.</summary>
    SlowBmcs,

    /// <summary>One host and its BMC have no power.</summary>
    PowerCut,

    /// <summary>Both hosts and their BMCs have no power.</summary>
    Blackout,

    /// <summary>The processes of one host stand still, and its kernel answers.</summary>
    Freeze,

    /// <summary>One host has power and answers nothing. It reboots at the end, unless it was fenced.</summary>
    Panic,

    /// <summary>One host loses the carrier of its link to the client.</summary>
    ServiceCable,
}
