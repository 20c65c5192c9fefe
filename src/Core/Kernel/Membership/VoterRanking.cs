namespace Microkernel.Kernel.Membership;

/// <summary>Compares sets of voters of one size; the lower rank is the better. Pure.</summary>
/// <remarks>
/// What counts, in this order: that voters stay; that witnesses vote, short of a majority; that voters are spread over
/// the failure domains, level by level; that they are spread over the nodes' numbers. The last is for clusters that
/// declare no domains: hosts that joined one after the other tend to share a rack.
/// </remarks>
internal sealed class VoterRanking : IComparer<int[]>
{
    private readonly int _wanted, _witnessesMax;

    /// <summary>For each level, the domain of each node.</summary>
    private readonly List<Dictionary<string, string>> _levels;

    /// <param name="nodes">All that can vote, by their numbers.</param>
    /// <param name="wanted">How many are to vote.</param>
    public VoterRanking(IReadOnlyList<VoterCandidate> nodes, int wanted)
    {
        _wanted = wanted;
        _witnessesMax = wanted / 2;
        var depth = nodes.Select(node => node.Domain.Split('/').Length).DefaultIfEmpty().Max();
        _levels =
        [
            .. Enumerable.Range(1, depth).Select(level => nodes.ToDictionary(
                node => node.Name, node => string.Join('/', node.Domain.Split('/').Take(level)))),
            nodes.Index().ToDictionary(node => node.Item.Name, node => $"{node.Index * wanted / nodes.Count}"),
        ];
    }

    /// <summary>The rank of a set. A sum of squares is least where the counts are even.</summary>
    public int[] Of(IReadOnlyList<VoterCandidate> voters) =>
    [
        voters.Count(voter => !voter.Stays),
        -Math.Min(voters.Count(voter => voter.IsWitness), _witnessesMax),
        .. _levels.Select(level => voters.CountBy(voter => level[voter.Name]).Sum(one => one.Value * one.Value)),
    ];

    /// <summary>
    /// Whether a better rank is worth a change. The ranges of numbers shift with each node that joins, so one of them
    /// may have two voters.
    /// </summary>
    public bool IsWorthAChange(int[] from, int[] to) => Compare(to[..^1], from[..^1]) < 0 || from[^1] > _wanted + 2;

    public int Compare(int[]? x, int[]? y) => x.AsSpan().SequenceCompareTo(y);
}
