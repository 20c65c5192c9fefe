using Microkernel.V1;

namespace Microkernel.Scheduling.Observation;

/// <summary>The last failure of a resource on a node.</summary>
/// <param name="Operation">What failed; a probe counts as a monitor.</param>
/// <param name="Time">When.</param>
/// <param name="Scope">Where another try is useless.</param>
/// <param name="Reason">The tool's words; empty when it gave none.</param>
public sealed record FailureRecord(
    Operation Operation,
    DateTimeOffset Time,
    FailureScope Scope = FailureScope.Passing,
    string Reason = "");

/// <summary>Where retrying will not help until the failure expires, is cleaned up, or the definition changes.</summary>
public enum FailureScope
{
    /// <summary>Nowhere: it may succeed the next time.</summary>
    Passing,

    /// <summary>On this node, as when the software is not installed (OCF 2, 3, 4, 5).</summary>
    Node,

    /// <summary>Everywhere, as when the parameters are wrong (OCF 6).</summary>
    Cluster,

    /// <summary>On other nodes, as when an application cannot start because a server that it uses is down.</summary>
    Elsewhere,
}
