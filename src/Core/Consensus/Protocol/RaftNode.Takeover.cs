using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>
/// The two-node takeover: one of two voters continues alone once the other is proven to be off. Every committed entry
/// is on both, so nothing is lost; the proof rules out that the other does the same.
/// </summary>
internal sealed partial class RaftNode
{
    private ulong _takeoverIndex;
    private const ulong MeetingRequestId = 0;
    private bool _hasMetPeer;
    private ulong? _meetingIndex;
    private readonly Meeting? _earlierMeeting;
    private ulong _appendsAccepted;

    /// <summary>
    /// Tells whether this member was in a working quorum with the present voters since its host booted: it must not
    /// take over otherwise, for the peer may have taken over while this member was off.
    /// </summary>
    public bool HasMetPeer => _hasMetPeer;

    /// <summary>
    /// Rises whenever this member takes entries from a leader or learns of a commit. Whatever two voters commit was
    /// proposed before it last rose.
    /// </summary>
    public ulong Exchanges => _appendsAccepted + _log.Committed;

    /// <summary>
    /// Asks the leader for an index to read at. The answer shows that it led a majority after this member's start;
    /// messages alone do not, for they may have been under way since before it. With all entries up to that index the
    /// member also has any takeover of the leader's, since that is the first entry of a term.
    /// </summary>
    private void SeekMeeting()
    {
        if (!_hasMetPeer && _earlierMeeting is { } earlier && _applyingIndex >= _log.Committed)
        {
            _hasMetPeer = _membership.Find(_options.Id)?.StorageId == earlier.StorageId;
        }

        if (_hasMetPeer || LeaderId == 0)
        {
            return;
        }

        if (_meetingIndex is null && _now % _options.ElectionTicks == 0)
        {
            AskLeader(MeetingRequestId);
        }

        _hasMetPeer = _meetingIndex <= _applyingIndex;
    }

    private void NoteMeeting(ReadIndexResult result)
    {
        if (!result.Refused)
        {
            _meetingIndex ??= result.Index;
        }
    }

    /// <summary>Begins a takeover; on an operator's confirmation, a recovery.</summary>
    /// <exception cref="InvalidMembershipChangeException">The takeover is not allowed; nothing was changed.</exception>
    public void TakeOver(Takeover takeover)
    {
        Require(takeover.SurvivorId == _options.Id, "takeover.survivor_id: a member takes over only for itself.");
        var hasProof = takeover.Proof is { Kind: not FenceProofKind.Unspecified };
        _options.Defects.Plant(PlantedDefects.TakeOverWithoutProof, ref hasProof, true);
        Require(hasProof, "takeover.proof: there is no proof that the other member is off.");
        Require(!IsWriteStalled, "takeover: the disk does not answer.");
        if (takeover.Proof?.Kind == FenceProofKind.OperatorConfirmed)
        {
            Recover(takeover.FencedId);
            return;
        }

        var isArbitrated = takeover.Proof?.Kind == FenceProofKind.Arbiter;
        Require(!isArbitrated
            || takeover.Proof!.Exchanges == Exchanges, "takeover: the other member has answered meanwhile.");
        if (isArbitrated && IsWaitingForOthers && LatestMembership.IsQuorum(id => id == _options.Id))
        {
            _isConfirmed = true;
            Stand(isTransfer: false);
            return;
        }

        var isCurrent = _hasMetPeer || isArbitrated;
        _options.Defects.Plant(PlantedDefects.TakeOverWithoutMeeting, ref isCurrent, true);
        Require(isCurrent, "takeover: this member has not met the other since it started.");
        Require(
            _membership.IsVoter(takeover.FencedId), $"takeover.fenced_id: member {takeover.FencedId} does not vote.");

        // Whichever of them the other has applied, it committed nothing without this member.
        foreach (var membership in MembershipsAhead(_log.LastIndex).Prepend(_membership))
        {
            MembershipTransitions.Apply(membership, new ConfigurationChange { Takeover = takeover });
        }

        _isConfirmed |= isArbitrated;
        Stand(isTransfer: false, takeover);
    }

    /// <summary>Begins the term that a takeover has won.</summary>
    private void AppendTakeover(Takeover takeover)
    {
        if (!MembershipAt(_log.LastIndex).IsVoter(takeover.FencedId))
        {
            // The other was giving up its vote, and the end of that cannot be committed without it. A takeover fits
            // only behind a configuration in which both vote.
            var back = new MemberChange
            {
                Voter = _membership.Find(takeover.FencedId) ?? new Member { Id = takeover.FencedId },
            };
            AppendConfiguration(
                new ConfigurationChange { Begin = new MembershipTransition { Changes = { back } } }, null);
        }

        AppendConfiguration(new ConfigurationChange { Takeover = takeover }, null);
        AdoptTakeovers();
    }

    private static void Require(bool condition, string otherwise)
    {
        if (!condition)
        {
            throw new InvalidMembershipChangeException(otherwise);
        }
    }

    /// <summary>
    /// Lets a takeover or a recovery in the log take effect. Unlike other configurations it counts from its place in
    /// the log on, for the majority that would commit it first is just what is missing.
    /// </summary>
    private void AdoptTakeovers()
    {
        _takeoverIndex = 0;
        for (var index = _log.LastIndex; index > _applyingIndex && _takeoverIndex == 0; index--)
        {
            if (_log[index].Configuration is { Takeover: not null } or { Bootstrap.Recoveries.Count: > 0 })
            {
                _takeoverIndex = index;
            }
        }

        SwitchMembership(MembershipAt(_takeoverIndex));
    }

    /// <summary>The applied membership with the changes in the log up to an index.</summary>
    private Membership MembershipAt(ulong through) => MembershipsAhead(through).LastOrDefault(_applied);

    private IEnumerable<Membership> MembershipsAhead(ulong through)
    {
        var membership = _applied;
        for (var index = _applyingIndex + 1; index <= through; index++)
        {
            if (_log[index].Configuration is { } change)
            {
                yield return membership = MembershipTransitions.Apply(membership, change);
            }
        }
    }
}
