using Etcdserverpb;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Kernel.Fencing;

/// <summary>Stores which nodes of a pair could run everything, since only the leader has the plan. Pure.</summary>
internal static class StandIns
{
    public static IReadOnlyCollection<RequestOp> Update(ClusterSnapshot snapshot, Plan plan)
    {
        var record = new StandInsRecord { Nodes = { RivalProbe.UsesArp(snapshot) ? plan.StandIns : [] } };
        return record.Equals(snapshot.StandIns ?? new()) ? [] : [Tables.StandIns.Put(record)];
    }
}
