using Grpc.Core;
using Microkernel.Consensus;
using Microkernel.Consensus.Protocol;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Hosting;

/// <summary>The quorum and leader as the embedded Raft reports them.</summary>
internal sealed class RaftQuorum : IQuorum, IDisposable
{
    private readonly IRaftMember _raft;
    private readonly MemberDirectory _members;

    private readonly LastContactTracker _lastContact;

    public RaftQuorum(IRaftMember raft, LastContactTracker lastContact, MemberDirectory members)
    {
        (_raft, _lastContact, _members) = (raft, lastContact, members);
        _raft.StatusChanged += OnChanged;
    }

    public event Action? Changed;

    public bool HasQuorum => _raft.Status.HasQuorum;

    public bool IsLeader => _raft.Status.Role == RaftRole.Leader;

    public ulong Term => _raft.Status.Term;

    public string Leader => _members.Find(_raft.Status.LeaderId)?.Name ?? "";

    public int Voters => Voting.Count();

    public TimeSpan? SinceAnswer(string node) =>
        _members.Find(node) is { } found ? _lastContact.SinceAnswer(found.Id) : null;

    public bool Votes(string node) => _members.Find(node) is { } found && Voting.Contains(found.Id);

    public bool CanLead(string node) => !_raft.Status.Members.Any(member => member.Name == node && member.NeverVotes);

    public bool JoinedAsWitness(string node) =>
        _raft.Status.Members.Any(member => member.Name == node && member.IsWitness);

    public bool IsNeeded(string node) => Voters == 2 && Votes(node);

    public NodePair? Pair => NodePair.Of(_raft.Status, _members);

    public ulong Exchanges => _raft.Status.Exchanges;

    public bool IsStalled => _raft.Status.IsDiskStalled;

    public bool WitnessesHandBack => true;

    /// <summary>A vote that is being taken away counts until the change has ended.</summary>
    private IEnumerable<ulong> Voting => _raft.Status is var status && status.OutgoingVoters.Count > 0
        ? status.Voters.Union(status.OutgoingVoters)
        : status.Voters;

    public void ReportSilent(string node)
    {
        if (_members.Find(node) is { } found)
        {
            _raft.ReportSilent(found.Id);
        }
    }

    public async Task HandOverAsync(string node, CancellationToken ct)
    {
        try
        {
            await _raft.TransferLeadershipAsync(_members.Get(node).Id, ct);
        }
        catch (RaftUnavailableException e)
        {
            throw new RpcException(new Status(StatusCode.Unavailable, e.Message));
        }
    }

    public void Dispose() => _raft.StatusChanged -= OnChanged;

    private void OnChanged(RaftStatus status) => Changed?.Invoke();
}
