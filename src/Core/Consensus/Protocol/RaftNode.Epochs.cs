using Google.Protobuf.Collections;
using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Protocol;

/// <summary>
/// Recovery: one of two members continues on an operator's confirmation, though the other may have committed more. That
/// begins an epoch, to which the other's history gives way. docs/adr/0022 has the argument.
/// </summary>
internal sealed partial class RaftNode
{
    /// <summary>
    /// What a recovery adds to the term: a member that is alone raises its own only by one with each start.
    /// </summary>
    public const ulong EpochTerms = 1_000_000;

    private readonly HashSet<ulong> _answered = [];
    private Configuration? _awaited;
    private Epoch? _epoch;

    /// <summary>An operator or an arbiter has said that this member's history is the one that counts.</summary>
    private bool _isConfirmed;

    /// <summary>
    /// Tells whether this member could lead alone, and does not before it has heard that nobody was recovered.
    /// </summary>
    public bool IsWaitingForOthers =>
        IsUnconfirmed && _membership.IsQuorum(id => id == _options.Id) && Unanswered.Any();

    private bool IsUnconfirmed => _options.WasOff && !_hasMetPeer && !_isConfirmed;

    /// <summary>Only members that can be recovered are waited for.</summary>
    private IEnumerable<ulong> Unanswered => _membership.All.Where(id =>
        id != _options.Id && !_membership.IsWitness(id) && !_membership.NeverVotes(id) && !_answered.Contains(id));

    private RepeatedField<Recovery> Recoveries => _membership.Configuration.Recoveries;

    private Membership LatestMembership => _awaited is null ? MembershipAt(_log.LastIndex) : _membership;

    /// <summary>What each message says of this member's history.</summary>
    private Epoch? Epoch => Recoveries.Count == 0 ? null
        : _epoch?.Recoveries[^1] == Recoveries[^1] && _epoch.IsUnconfirmed == IsUnconfirmed ? _epoch
        : _epoch = new Epoch { Recoveries = { Recoveries }, IsUnconfirmed = IsUnconfirmed };

    private void Recover(ulong offId)
    {
        var latest = LatestMembership;
        Require(
            _log.Committed > 0 && latest.Contains(_options.Id), "recover: this member has not received the log yet.");
        Require(!latest.IsWitness(_options.Id), "recover: a witness runs nothing, so it cannot continue alone.");
        Require(
            !latest.NeverVotes(_options.Id), "recover: this member's data directory is in memory, so it cannot vote.");
        Require(
            offId != _options.Id && latest.All.All(id => id == _options.Id || id == offId || !latest.IsVoter(id)),
            $"recover: others vote beside members {_options.Id} and {offId}.");

        var recovery = new Recovery
        {
            Id = (ulong)_random.NextInt64(),
            SurvivorId = _options.Id,
            Term = _term + EpochTerms,
            LastIndex = _log.LastIndex,
            LastTerm = _log.Last.Term,
            Complete = _hasMetPeer && MembershipsAhead(_log.LastIndex).Prepend(_membership)
                .All(membership => !membership.IsQuorum(id => id != _options.Id)),
        };
        var first =
            new ConfigurationChange { Bootstrap = MembershipTransitions.Recovered(latest, [.. Recoveries, recovery]) };
        _isConfirmed = true;
        CatchUpWithTerm(recovery.Term);
        _log.Append(new Entry { Term = _term, Index = _log.LastIndex + 1, Configuration = first });
        AdoptTakeovers();
        Stand(isTransfer: false);
    }

    /// <summary>
    /// Any member answers a request to read, whatever its version, and with the number that this start has drawn.
    /// </summary>
    private void AskOthers()
    {
        foreach (var id in Unanswered)
        {
            Send(id, new Message
            {
                ReadIndexRequest = new ReadIndexRequest { RequestId = _firstRequestId + MeetingRequestId },
            });
        }
    }

    /// <summary>Compares the sender's history with this member's; false when the message is to be ignored.</summary>
    /// <exception cref="SupersededException">This member has committed what the sender's epoch lacks.</exception>
    private bool AdmitEpoch(Message message)
    {
        if (message.Epoch is { Recoveries.Count: > 0 } other && !IsKnown(other.Recoveries[^1]) && !EnterEpoch(other))
        {
            return false;
        }

        if (message.ReadIndexResult is { Refused: true } answer
            && answer.RequestId == _firstRequestId + MeetingRequestId)
        {
            _answered.Add(message.From);
        }

        // A member of an earlier epoch has a lower term, and is refused for that.
        return true;
    }

    private bool IsKnown(Recovery recovery) => Recoveries.Count > 0 && Recoveries.Any(own => own.Id == recovery.Id);

    private bool EnterEpoch(Epoch other)
    {
        var newest = other.Recoveries[^1];
        var isRival = Recoveries.Count > 0 && other.Recoveries.All(recovery => recovery.Id != Recoveries[^1].Id);
        var latest = LatestMembership;

        // A new member only catches up. An earlier version may have left recoveries out of the snapshot that it made.
        if (!latest.Contains(_options.Id) || (!isRival && _log.Last.Term >= newest.Term))
        {
            return true;
        }

        if (!latest.Contains(newest.SurvivorId) || (isRival && !YieldsTo(other)))
        {
            return false;
        }

        var awaited = MembershipTransitions.Recovered(latest, other.Recoveries);
        var term = Math.Max(_term, newest.Term);
        var fork = other.Recoveries.First(recovery => isRival ? !IsKnown(recovery) : recovery.Term > _log.Last.Term);
        if (isRival || !IsContainedIn(fork))
        {
            throw new SupersededException(
                newest.SurvivorId, _log.LastIndex - Math.Min(_log.LastIndex, fork.LastIndex),
                new HardState { Term = term, Awaited = awaited });
        }

        StepDown();
        CatchUpWithTerm(term);
        _awaited = awaited;
        SwitchMembership(_membership);
        return true;
    }

    /// <summary>
    /// Both were recovered, each while the other was off. The one that has worked since its host started was confirmed
    /// last. Both work only after a wrong confirmation: then any rule will do that both apply alike.
    /// </summary>
    private bool YieldsTo(Epoch rival) => !rival.IsUnconfirmed && (IsUnconfirmed
        || (rival.Recoveries[^1].Term, rival.Recoveries[^1].Id)
            .CompareTo((Recoveries[^1].Term, Recoveries[^1].Id)) > 0);

    /// <summary>
    /// Tells whether the survivor surely had all that this member has committed (Raft paper, section 5.3).
    /// </summary>
    private bool IsContainedIn(Recovery recovery) => _log.Committed <= recovery.LastIndex
        && (_log.TermAt(_log.Committed) == recovery.LastTerm || _log.TermAt(recovery.LastIndex) == recovery.LastTerm);

    /// <summary>
    /// Until the log has reached an epoch, the epoch's membership counts: on the way there this member may pass entries
    /// that make it the only voter.
    /// </summary>
    private Membership InEpoch(Membership logged)
    {
        if (_awaited is not null && _log.Last.Term >= _awaited.Recoveries[^1].Term)
        {
            _awaited = null;
        }

        return _awaited is null ? logged : new Membership(_awaited);
    }
}
