namespace Microkernel.Kernel.Membership;

/// <summary>One change of the voters.</summary>
/// <param name="Promoted">The node that gets a vote; null for none.</param>
/// <param name="Demoted">The nodes that lose theirs.</param>
/// <param name="Reason">For people.</param>
internal sealed record VoterChange(string? Promoted, IReadOnlyList<string> Demoted, string Reason);

/// <summary>
/// Decides which nodes vote. Pure. Raft keeps any change safe; these rules keep a quorum within reach. A vote goes only
/// to a node that is online and has caught up, and one that is lost keeps its vote until another can take it.
/// </summary>
internal static class VoterPolicy
{
    /// <summary>The next change; null when the voters are as good as they can be.</summary>
    /// <param name="nodes">All that can vote, by their numbers.</param>
    /// <param name="wanted">How many are to vote.</param>
    public static VoterChange? Next(IReadOnlyList<VoterCandidate> nodes, int wanted)
    {
        var ranking = new VoterRanking(nodes, wanted);
        List<VoterCandidate> voters = [.. nodes.Where(node => node.Votes)];
        List<VoterCandidate> spares = [.. nodes.Where(node => node is { Votes: false, IsOnline: true, Answers: true })];
        if (voters.Count < wanted && spares.MinBy(spare => ranking.Of([.. voters, spare]), ranking) is { } best)
        {
            return new VoterChange(best.Name, [], "it has caught up");
        }

        // The other keeps its quorum when this one is switched off.
        if (voters.Count == 2 && voters.Find(voter => voter is { HasLeft: true, Leads: false }) is { } left)
        {
            return new VoterChange(null, [left.Name], "it has left gracefully");
        }

        return Reduce(voters, wanted, ranking) ?? Replace(voters, spares, ranking);
    }

    /// <summary>Fewer voters bear fewer failures, so all that keep their votes must be there.</summary>
    private static VoterChange? Reduce(List<VoterCandidate> voters, int wanted, VoterRanking ranking)
    {
        var kept = voters.FindAll(voter => voter.Leads || voter is { Stays: true, Answers: true });
        if (voters.Count <= wanted || kept.Count < wanted)
        {
            return null;
        }

        while (kept.Count > wanted)
        {
            kept.Remove(kept.Where(voter => !voter.Leads).Reverse()
                .MinBy(voter => ranking.Of(kept.FindAll(other => other.Name != voter.Name)), ranking)!);
        }

        return new VoterChange(
            null, [.. voters.Except(kept).Select(voter => voter.Name)], $"{wanted} voters are enough");
    }

    /// <summary>Each replacement makes the rank better, so they come to an end.</summary>
    private static VoterChange? Replace(List<VoterCandidate> voters, List<VoterCandidate> spares, VoterRanking ranking)
    {
        var best = ranking.Of(voters);
        VoterChange? change = null;
        foreach (var voter in voters.Where(voter => !voter.Leads))
        {
            var others = voters.FindAll(other => other.Name != voter.Name);
            // Of equals the newest: it stays the longest in its range of numbers while the cluster grows.
            foreach (var spare in spares.Where(spare => spare.Stays).Reverse())
            {
                var rank = ranking.Of([.. others, spare]);
                if (ranking.Compare(rank, best) < 0)
                {
                    best = rank;
                    change = new VoterChange(spare.Name, [voter.Name], ReasonOf(voter, spare));
                }
            }
        }

        return ranking.IsWorthAChange(ranking.Of(voters), best) ? change : null;
    }

    private static string ReasonOf(VoterCandidate voter, VoterCandidate spare) =>
        voter.IsLeaving ? $"{voter.Name} leaves"
        : !voter.IsOnline ? $"{voter.Name} is not online"
        : spare.IsWitness ? $"{spare.Name} is a witness"
        : "the voters are spread more evenly";
}
