using Microkernel.Consensus;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Membership;

/// <summary>On the leader, gives and takes votes as <see cref="VoterPolicy"/> says.</summary>
internal sealed partial class VoterReconciler(
    IRaftMember raft, IQuorum quorum, FencingCoordinator fencing, EventRecorder events, NodeIdentity self,
    ILogger<VoterReconciler> logger) : Controller(minInterval: TimeSpan.FromMilliseconds(200))
{
    /// <summary>No event says that a fencing has ended or that a voter answers again.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private (List<VoterCandidate> Nodes, int Wanted)? _settled;

    public override void Watch(Triggers on) => on.Quorum().While(_ => quorum.IsLeader);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (raft.Status is not { IsQuorateLeader: true, OutgoingVoters.Count: 0 } status)
        {
            return null;
        }

        // etcd's clients can add members that have no name.
        var members = status.Members.Where(member => member is { Name.Length: > 0, NeverVotes: false })
            .OrderBy(member => snapshot.Find(Object.SpecOneofCase.Node, member.Name)?.Node.Id ?? member.Id).ToList();
        var nodes = members.ConvertAll(member => Describe(member, status, snapshot));
        var wanted = ClusterSize.VotersOf(snapshot, nodes.Count);
        var heir = VoteHeir.Of(snapshot, self.Node, quorum);
        if (heir is not null && quorum.Votes(heir))
        {
            await quorum.HandOverAsync(heir, ct);
            return PollInterval;
        }

        var isSettled = _settled is { } before && wanted == before.Wanted && nodes.SequenceEqual(before.Nodes);
        var change = nodes.Exists(node => node.Name == heir && node.Answers)
            ? new VoterChange(heir, [], $"{self.Node} shuts down")
            : isSettled ? null : VoterPolicy.Next(nodes, wanted);
        if (change is null)
        {
            _settled = (nodes, wanted);
            return nodes.Count(node => node.Votes) == wanted && !nodes.Exists(node => fencing.IsUnderWay(node.Name))
                ? null
                : PollInterval;
        }

        var transition = new MembershipChange();
        foreach (var member in members.Where(one => one.Name == change.Promoted || change.Demoted.Contains(one.Name)))
        {
            transition.SetVote(member, votes: member.Name == change.Promoted);
        }

        try
        {
            await raft.ChangeMembershipAsync(transition, ct);
            Report(change, isChoice: wanted < nodes.Count);
        }
        catch (Exception e) when (e is ProposalException or InvalidMembershipChangeException)
        {
            LogUnchanged(logger, e.Message);
        }

        return PollInterval;
    }

    private VoterCandidate Describe(RaftPeer member, RaftStatus status, ClusterSnapshot snapshot)
    {
        var name = member.Name;
        var votes = status.Voters.Contains(member.Id);
        var leads = member.Id == status.Id;
        var spec = snapshot.Find(Object.SpecOneofCase.Node, name)?.Node;
        var record = snapshot.Members.GetValueOrDefault(name);
        var saysItLeft = snapshot.Reports.GetValueOrDefault(name)?.Left ?? false;
        return new VoterCandidate(name)
        {
            Votes = votes,
            Leads = leads,
            IsWitness = member.IsWitness || spec?.Role == Microkernel.V1.NodeRole.Witness,
            Domain = spec?.Attributes.GetValueOrDefault(VoterCandidate.DomainAttribute) ?? "",
            // A node that was fenced was heard a moment ago, and its record says so until the proof is in it.
            IsOnline = record?.State == MemberState.Online && !saysItLeft && !fencing.IsUnderWay(name),
            IsLeaving = spec?.Leave == true || snapshot.Removals.ContainsKey(name),
            HasLeft = record is { State: MemberState.Offline, Proof: null } && saysItLeft,
            Answers = votes
                ? leads || quorum.SinceAnswer(name) < snapshot.Cluster.HeartbeatTimeout
                : status.CaughtUpLearners.Contains(member.Id),
        };
    }

    private void Report(VoterChange change, bool isChoice)
    {
        if (isChoice)
        {
            events.Record(MembershipEvents.VotersChanged(change.Promoted, change.Demoted, change.Reason));
        }
        else if (change.Promoted is { } promoted)
        {
            LogReturned(logger, promoted);
        }
        else
        {
            LogLeft(logger, change.Demoted[0]);
        }
    }

    [LoggerMessage(
        1620, LogLevel.Information, "{Node} has caught up and votes from now on", EventName = "VoterReturned")]
    private static partial void LogReturned(ILogger logger, string node);

    [LoggerMessage(1621, LogLevel.Information, "{Node} has left gracefully and votes no more", EventName = "VoterLeft")]
    private static partial void LogLeft(ILogger logger, string node);

    [LoggerMessage(1622, LogLevel.Warning, "Who votes could not be changed: {Reason}", EventName = "VotersUnchanged")]
    private static partial void LogUnchanged(ILogger logger, string reason);
}
