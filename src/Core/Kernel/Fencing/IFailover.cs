using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Fencing;

/// <summary>What the leader's plan says about a failover.</summary>
internal interface IFailover
{
    /// <summary>Whether services are being started while a node is off, or this term has no plan yet.</summary>
    bool MayBeUnderWay(ClusterSnapshot snapshot);
}
