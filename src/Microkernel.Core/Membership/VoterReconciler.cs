using Microkernel.Consensus;
using Microkernel.Core.Fencing;
using Microkernel.Core.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Membership;

/// <summary>
/// On the leader, promotes learners that are online and have caught up: new members, and one that lost its vote to a
/// takeover. Of two voters it also demotes one that has left gracefully, so that the other keeps its quorum.
/// </summary>
internal sealed partial class VoterReconciler(
    IRaftMember raft, FencingCoordinator fencing, ClusterTracker tracker, TimeProvider time,
    ILogger<VoterReconciler> logger)
    : BackgroundService
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(500);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(LookInterval, time);
        try
        {
            while (await timer.WaitForNextTickAsync(stoppingToken))
            {
                var status = raft.Status;
                if (!status.IsQuorateLeader || status.OutgoingVoters.Count > 0)
                {
                    continue;
                }

                try
                {
                    await LookAsync(status, stoppingToken);
                }
                catch (Exception e) when (e is ProposalException or InvalidMembershipChangeException)
                {
                    LogUnchanged(logger, e.Message);
                }
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The core stops.
        }
    }

    private async Task LookAsync(RaftStatus status, CancellationToken ct)
    {
        foreach (var member in status.Members.Where(member => member.Id != status.Id))
        {
            if (!member.NeverVotes && status.CaughtUpLearners.Contains(member.Id) && IsOnline(member.Name))
            {
                await raft.ChangeMembershipAsync(new MembershipChange().AddVoter(member), ct);
                LogReturned(logger, member.Name);
                return;
            }
            if (status.Voters.Count == 2 && status.Voters.Contains(member.Id) && HasLeft(member.Name))
            {
                await raft.ChangeMembershipAsync(new MembershipChange().AddLearner(member), ct);
                LogLeft(logger, member.Name);
                return;
            }
        }
    }

    /// <summary>
    /// A node that was fenced was heard a moment ago, and its record says so until the proof is in it.
    /// </summary>
    private bool IsOnline(string node) => !fencing.IsUnderWay(node) &&
        tracker.Current.Members.GetValueOrDefault(node)?.State == MemberState.Online && !Said(node);

    private bool HasLeft(string node) =>
        tracker.Current.Members.GetValueOrDefault(node) is { State: MemberState.Offline, Proof: null } && Said(node);

    private bool Said(string node) => tracker.Current.Reports.GetValueOrDefault(node)?.Left ?? false;
}
