using Microkernel.Api.Problems;
using Microkernel.Kernel.State;
using Microkernel.Store.Elections;
using Microkernel.Store.External;
using Microkernel.V1;

namespace Microkernel.Core.Hosting;

/// <summary>
/// The quorum and leader as an external etcd reports them. A node that etcd has answered within its lease is in touch
/// with a quorum: etcd's own, for it answers leases only with one.
/// </summary>
/// <param name="election">This node's candidacy.</param>
/// <param name="housekeeping">What knows how etcd is.</param>
/// <param name="cluster">Name of the cluster.</param>
/// <param name="endpoints">How many members of etcd the settings name.</param>
internal sealed class EtcdQuorum(LeaderElection election, EtcdHousekeeping housekeeping, string cluster, int endpoints)
    : IQuorum
{
    public event Action? Changed
    {
        add => election.Changed += value;
        remove => election.Changed -= value;
    }

    public bool HasQuorum => election.State.IsInTouch;

    public bool IsLeader => election.State.IsLeader;

    public ulong Term => election.State.Term;

    public string Leader => election.State.Leader;

    public int Voters => endpoints;

    public Problem? Problem => housekeeping.Problem switch
    {
        null => null,
        { IsFull: true } full => Wording.EtcdFull(cluster, full.Reason),
        var problem => Wording.EtcdFails(cluster, problem.Reason),
    };

    /// <summary>Cores do not talk to each other here: only heartbeats tell who lives.</summary>
    public TimeSpan? SinceAnswer(string node) => null;

    public bool HearsCores => false;

    /// <summary>Has some other node lead: which one is for them to settle.</summary>
    public Task HandOverAsync(string node, CancellationToken ct) => election.ResignAsync(ct);
}
