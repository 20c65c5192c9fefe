using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Microsoft.Extensions.DependencyInjection;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Transitions;

/// <summary>
/// Records this node as the leader when it is elected, and runs the leader's controllers until that term ends.
/// </summary>
internal sealed partial class Leadership(
    IQuorum quorum, MemberDirectory members, StateWriter writer, StoreHistory history, SecretVault vault,
    ControllerRuntime runtime, IServiceScopeFactory scopes, KernelContext context, NodeIdentity self,
    EventRecorder events, TimeProvider time, ILogger<Leadership> logger) : Controller
{
    private CancellationTokenSource? _term;

    /// <summary>The authority of this node's latest term; null before its first.</summary>
    public LeaderToken? Token { get; private set; }

    public override void Watch(Triggers on) => on.Quorum().Change(now => now.LeaderRevision);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        // A late write of an earlier leader can replace the record, which is then written again.
        if (_term is not null && quorum.LeadsIn(Token!.Term) && snapshot.LeaderRevision == Token.Revision)
        {
            return null;
        }

        EndTerm();
        if (!quorum.IsLeader || await EstablishAsync(quorum.Term, ct) is not { } leader)
        {
            return quorum.IsLeader ? RetryInterval : null;
        }

        LogLeading(logger, leader.Term);
        events.Record(MembershipEvents.LeaderElected(self.Node, leader.Term));
        var scope = scopes.CreateScope();
        var term = CancellationTokenSource.CreateLinkedTokenSource(ct);
        term.Token.Register(scope.Dispose);
        context.Spawn(runtime.RunAsync(scope.ServiceProvider, ControllerScope.Leader, term.Token));
        _term = term;
        return null;
    }

    private void EndTerm()
    {
        using var term = _term;
        _term = null;
        term?.Cancel();
    }

    /// <summary>Writes the record that each later write of this leader compares; null if another was quicker.</summary>
    private async Task<LeaderToken?> EstablishAsync(ulong term, CancellationToken ct)
    {
        var before = await writer.ReadBarrierAsync(ct);
        // The next leader may have answered that read.
        if (!quorum.LeadsIn(term))
        {
            return null;
        }

        var beginning = await history.BeginAsync(before, $"{term}-{self.Incarnation}", ct);
        var election = beginning.IfUnchanged(Tables.Leader, before)
            .Put(Tables.Leader, new LeaderRecord { Node = self.Node, Term = term });
        foreach (var node in ClusterFormation.Unmet(before, self.Node, self.BootId))
        {
            var unmet = new MemberTransition(MemberEvent.Outdated, "no heartbeats since this leader's host was off");
            // An operator may be confirming it off just now. A node that is there reports again at once.
            election.IfUnchanged(Tables.Members, node, before).Add(unmet.Write(before, node, time.GetUtcNow()))
                .Delete(Tables.Reports, node);
        }

        if (await writer.CommitAndWaitAsync(election, ct) is not { } snapshot || snapshot.Leader?.Term != term)
        {
            return null;
        }

        var revision = snapshot.LeaderRevision;
        Token = Token?.Term == term ? Token.Renewed(revision) : new LeaderToken(term, revision);
        await new LeaderWriter(writer, Token).WriteAsync(InitializeCluster(snapshot), ct);
        return Token;
    }

    /// <summary>What every cluster has: a Node for each member, a key for heartbeats.</summary>
    private List<RequestOp> InitializeCluster(ClusterSnapshot snapshot)
    {
        var changes = new List<RequestOp>();
        var renumbered = false;
        foreach (var member in members.All)
        {
            var node = snapshot.Find(Object.SpecOneofCase.Node, member.Name)?.Clone();
            if (node?.Node.Id == member.Number)
            {
                continue;
            }

            // A backup has another number for a node that was replaced since.
            if (node is not null)
            {
                node.Node.Id = member.Number;
                node.Metadata.Revision = 0;
                renumbered = true;
            }

            node ??= new Object
            {
                Metadata =
                    new ObjectMeta { Name = member.Name, Generation = 1, Created = time.GetUtcNow().ToTimestamp() },
                Node =
                    new NodeSpec { Id = member.Number, Role = member.IsWitness ? NodeRole.Witness : NodeRole.Member },
            };
            changes.Add(Tables.Objects.Put(ObjectCodec.Key(node), node));
        }
        if (renumbered)
        {
            changes.Add(MemberList.Write(members.All));
        }

        if (changes.Count > 0)
        {
            changes.Add(Tables.ObjectsGuard.Put(new Empty()));
        }

        if (snapshot.HeartbeatKey is null)
        {
            changes.Add(Tables.HeartbeatKey.Put(new HeartbeatKeyRecord { Current = vault.CreateHeartbeatKey(1) }));
        }

        return changes;
    }

    [LoggerMessage(1710, LogLevel.Information, "This node leads in term {Term}", EventName = "Leading")]
    private static partial void LogLeading(ILogger logger, ulong term);
}
