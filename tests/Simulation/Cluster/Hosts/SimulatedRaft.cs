using Google.Protobuf;
using Microkernel.Consensus;
using Microkernel.Consensus.Hosting;
using Microkernel.Raft.V1;
using Simulation.Members;

namespace Simulation.Cluster.Hosts;

/// <summary>A simulated member of consensus, as the core beside it sees it.</summary>
internal sealed class SimulatedRaft : IRaftMember
{
    private const int RequestMs = 5000;
    private readonly ClusterWorld _world;
    private readonly SimulatedMember _member;
    private readonly SimulatedProcess _process;
    private readonly TimeProvider _time;
    private readonly StatusReader _reader;

    public SimulatedRaft(ClusterWorld world, SimulatedMember member, SimulatedProcess process, TimeProvider time)
    {
        (_world, _member, _process, _time) = (world, member, process, time);
        _reader = new StatusReader(member.Id, TimeSpan.FromMilliseconds(world.RaftTickMs));
        member.RoundEnded = Look;
        Look();
    }

    public event Action<RaftStatus>? StatusChanged;

    public RaftStatus Status => _reader.Current;

    public Task<object?> ProposeAsync(ReadOnlyMemory<byte> command, CancellationToken ct) =>
        ProposeAsync(new PendingProposal(ByteString.CopyFrom(command.Span), null, Deadline()), ct);

    public Task ChangeMembershipAsync(MembershipChange change, CancellationToken ct) =>
        ProposeAsync(new PendingProposal(null, change.Transition, Deadline()), ct);

    public async Task<ulong> ReadIndexAsync(CancellationToken ct)
    {
        var read = new PendingRead(Deadline());
        Post(() => _member.Batcher.Add(read));
        await using var registration = ct.Register(() => read.Completion.TrySetCanceled(ct));
        return await read.Completion.Task;
    }

    public void ReportSilent(ulong memberId) => Post(() => _member.Node.ReportSilent(memberId));

    public async Task TransferLeadershipAsync(ulong targetId, CancellationToken ct)
    {
        Post(() => _member.Node.TransferLeadership(targetId));
        await WaitForAsync(status => status.LeaderId == targetId, $"member {targetId} did not become leader", ct);
    }

    public async Task TakeOverAsync(ulong fencedId, FenceProof proof, CancellationToken ct)
    {
        var begun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var takeover = new Takeover { SurvivorId = _member.Id, FencedId = fencedId, Proof = proof };
        Post(() =>
        {
            try
            {
                _member.Node.TakeOver(takeover);
                begun.SetResult();
            }
            catch (InvalidMembershipChangeException e)
            {
                begun.SetException(e);
            }
        });
        await begun.Task;
        await WaitForAsync(
            status => status.IsQuorateLeader && !status.Voters.Contains(fencedId), "the takeover was not finished", ct);
    }

    private async Task<object?> ProposeAsync(PendingProposal proposal, CancellationToken ct)
    {
        Post(() => _member.Batcher.Add(proposal));
        await using var registration = ct.Register(() => proposal.Cancel(ct));
        return await proposal.Completion;
    }

    private async Task WaitForAsync(Func<RaftStatus, bool> condition, string otherwise, CancellationToken ct)
    {
        var began = _time.GetTimestamp();
        while (!condition(Status))
        {
            if (_time.GetElapsedTime(began).TotalMilliseconds > RequestMs)
            {
                throw new RaftUnavailableException(otherwise);
            }

            await Task.Delay(TimeSpan.FromMilliseconds(20), _time, ct);
        }
    }

    private long Deadline() => _member.Time.GetTimestamp() + RequestMs;

    private void Post(Action action) => _world.Events.Plan(0, () =>
    {
        if (_process.IsAlive)
        {
            _member.WhenRunning(action);
        }
    });

    private void Look()
    {
        if (_reader.Read(_member.Node))
        {
            var status = _reader.Current;
            _member.WasOff &= !status.HasQuorum;
            _member.Meeting = Meeting.Of(status) ?? _member.Meeting;
            _process.Post(_ => StatusChanged?.Invoke(status), null);
        }
    }
}
