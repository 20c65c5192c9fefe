using Microkernel.Api.Problems;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>Explains a quorum that is missing because only some of the members have been restored.</summary>
internal sealed class UnfinishedRestore(StoreHistory history)
{
    private const string NotProbed = "the hosts are probed once the restored cluster has a quorum";

    /// <summary>A member that has answered as part of a restored cluster, while this one has the old log.</summary>
    public string? RestoredPeer { get; set; }

    /// <summary>Replaces the advice for lost nodes, and leaves out where the backup saw the resources.</summary>
    public void Explain(GetStatusResponse status, ClusterSnapshot snapshot, List<Problem> problems)
    {
        var peer = RestoredPeer;
        var isRestored = history.IsDue(snapshot)
            && StoreHistory.IsUnmet(snapshot.Members.GetValueOrDefault(status.Node));
        if (status.Quorate || !status.Maintenance || (!isRestored && peer is null))
        {
            return;
        }

        problems.RemoveAll(problem => problem.Code != ProblemKind.Certificate.Code);
        problems.Insert(0, peer is null
            ? Wording.OthersNotRestored(status.Cluster, status.Node)
            : Wording.NotRestoredYet(status.Cluster, status.Node, peer));
        foreach (var resource in status.Resources.Where(_ => isRestored))
        {
            resource.Nodes.Clear();
            resource.Instances.Clear();
            resource.State = RunState.Unclean;
            resource.Reason = NotProbed;
            resource.Verdict = new Verdict { Availability = Availability.Unknown, Reason = NotProbed };
        }
    }
}
