using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Admitting;

/// <summary>The voters that answer stay a majority, also once the hosts that may be switched off are off.</summary>
internal static class MajorityRule
{
    public static async Task<Objection?> CheckAsync(Change change, IQuorum quorum, List<string> nodes)
    {
        var (before, after, isForced, answers) = change;
        var removed = nodes.FindAll(node => (before.Reports.ContainsKey(node) && !after.Reports.ContainsKey(node))
            || (!before.Removals.ContainsKey(node) && after.Removals.ContainsKey(node)));
        var going = nodes.FindAll(node => Stays(before, node) && !Stays(after, node));
        var voters = nodes.Where(quorum.Votes).Except(removed).ToList();
        if (removed.Count + going.Count == 0 || voters.Count == 0 || !quorum.HasQuorum)
        {
            return null;
        }

        var answering = isForced && removed.Count == 0
            ? nodes.Where(node => NodeSurvey.MayAnswer(before, node)).ToHashSet()
            : [.. (await answers.Value).Keys];
        var silent = voters.Except(answering).ToList();
        if (removed.Count > 0 && !IsMajority(voters.Count - silent.Count, voters))
        {
            return new Objection(
                $"without {Names(removed)} the cluster would lose its quorum, as there is no answer from {Names(silent)}. Bring back or remove {Names(silent)} first",
                IsRisk: false);
        }

        // Votes pass to the nodes that stay, and one of two gives up its vote. Where no host stays, it is a shutdown.
        voters.RemoveAll(after.Removals.ContainsKey);
        var staying = nodes.FindAll(node => answering.Contains(node) && Stays(after, node) && quorum.CanLead(node));
        var isShutdown = !answering.Any(node => Stays(after, node)
            && after.Find(Kind.Node, node) is not { Node.Role: V1.NodeRole.Witness });
        if (!answering.Overlaps(going) || isShutdown || IsMajority(staying.Count, voters)
            || (voters.Count == 2 && answering.IsSupersetOf(voters) && going.TrueForAll(voters.Contains)))
        {
            return null;
        }
        var missing = voters.Except(staying).Except(going).ToList();
        return new Objection(
            $"with {Names(going)} switched off, only {staying.Count} of {voters.Count} voters would be left, so the cluster would lose its quorum. "
            + (missing.Count > 0 ? $"Bring {Names(missing)} back first" : "Take fewer nodes at a time")
            + ", shut all down with 'mkctl cluster stop'");
    }

    private static bool Stays(ClusterSnapshot snapshot, string node) =>
        snapshot.Find(Kind.Node, node) is { Node.Leave: false }
        && !snapshot.Removals.ContainsKey(node) && !snapshot.FenceRequests.ContainsKey(node);

    private static bool IsMajority(int count, List<string> voters) => count > voters.Count / 2;

    private static string Names(List<string> nodes) => string.Join(" and ", nodes);
}
