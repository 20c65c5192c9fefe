using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Objects;

/// <summary>
/// On the leader: records the traits of agents whose resources were declared before an upgrade, or before the agent was
/// installed or corrected, perhaps by a File.
/// </summary>
internal sealed class TraitsRecorder(AgentLookup lookup, LeaderWriter writer, KernelContext kernel, TimeProvider time)
    : Controller
{
    /// <summary>Asking runs each agent, which must not slow the failover that may have made this node lead.</summary>
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(5);

    public override void Watch(Triggers on) => on.Change(now => (now.Members, now.Refreshes, now.Cleanups))
        .Change(now => now.OfKind(Kind.File).Max(file => (long?)file.Metadata.Revision) ?? 0);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        await Task.Delay(Delay, time, ct);
        var agents = snapshot.OfKind(Kind.Resource).Select(one => one.Resource.Agent);
        var found = await kernel.OffloadAsync(() => lookup.FindNewTraitsAsync(snapshot, agents, ct));
        foreach (var batch in found.Chunk(Transaction.BatchMax))
        {
            await writer.WriteAsync([.. batch.Select(one => Tables.AgentTraits.Put(one.Key, one.Value))], ct);
        }

        return null;
    }
}
