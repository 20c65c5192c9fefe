using Microkernel.Kernel.Membership;

namespace Microkernel.Core.Tests.Membership;

public sealed class VoterPolicyTests
{
    [Fact]
    public void AllOf64Vote_SevenKeepTheirVotes_SpreadOverTheirNumbers()
    {
        var voters = Settle(Nodes(64, voting: 64), wanted: 7);

        Assert.Equal([0, 1, 2, 3, 4, 5, 6], voters.Select(voter => (NumberOf(voter) - 1) * 7 / 64));
    }

    [Fact]
    public void Cluster_GrowsTo64_FewVotesMoveAndNoQuarterHasAMajority()
    {
        var (voters, moved) = (Nodes(7, voting: 7).ConvertAll(NumberOf), 0);
        for (var count = 8; count <= 64; count++)
        {
            var nodes = Nodes(count, 0).ConvertAll(node => node with { Votes = voters.Contains(NumberOf(node)) });
            var next = Settle(nodes, wanted: 7).ConvertAll(NumberOf);
            (moved, voters) = (moved + next.Except(voters).Count(), next);
        }

        Assert.InRange(moved, 1, 30);
        Assert.All(voters.CountBy(number => (number - 1) / 16), quarter => Assert.InRange(quarter.Value, 1, 3));
    }

    [Fact]
    public void MoreVoteThanShould_AndTooFewOfThemAnswer_AllKeepTheirVotes() => Assert.Null(VoterPolicy.Next(
        Nodes(10, voting: 10).ConvertAll(node => node with { Answers = NumberOf(node) <= 6 }), wanted: 7));

    [Fact]
    public void Voter_IsLost_IsReplacedInOneChangeFromItsOwnDomain()
    {
        var nodes = Nodes(9, voting: 0).ConvertAll(
            node => node with { Votes = NumberOf(node) <= 7, Domain = $"rack{NumberOf(node) % 3}" });
        nodes[2] = nodes[2] with { IsOnline = false };

        var change = VoterPolicy.Next(nodes, wanted: 7)!;

        Assert.Equal(("n9", "n3", "n3 is not online"), (change.Promoted, change.Demoted.Single(), change.Reason));
    }

    [Theory]
    [InlineData(false, true, false)]
    [InlineData(true, false, false)]
    [InlineData(true, true, true)]
    public void Voter_IsLostAndNoOtherNodeIsFit_KeepsItsVote(bool isOnline, bool answers, bool isLeaving)
    {
        var nodes = Nodes(6, voting: 5);
        nodes[2] = nodes[2] with { IsOnline = false };
        nodes[5] = nodes[5] with { IsOnline = isOnline, Answers = answers, IsLeaving = isLeaving };

        Assert.Null(VoterPolicy.Next(nodes, wanted: 5));
    }

    [Fact]
    public void Domains_OfVeryDifferentSizes_GetEvenSharesLevelByLevel()
    {
        var nodes = Nodes(40, voting: 7).ConvertAll(node => node with
        {
            Domain = NumberOf(node) switch { <= 20 => "a/1", <= 30 => "a/2", <= 37 => "b/1", _ => "c/1" },
        });

        var voters = Settle(nodes, wanted: 7);

        Assert.Equal([2, 2, 3], voters.CountBy(voter => voter.Domain[0]).Select(count => count.Value).Order());
        Assert.Equal(4, voters.DistinctBy(voter => voter.Domain).Count());
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(3, 3)]
    public void Witnesses_JoinLast_GetVotes(int witnesses, int voting) => Assert.Equal(voting, Settle(
        Nodes(30, voting: 7).ConvertAll(node => node with { IsWitness = NumberOf(node) > 30 - witnesses }), wanted: 7)
        .Count(voter => voter.IsWitness));

    [Theory]
    [InlineData(2, "n2")]
    [InlineData(3, null)]
    [InlineData(5, null)]
    public void SmallCluster_ANodeHasLeft_OnlyOneOfTwoLosesItsVote(int count, string? demoted)
    {
        var nodes = Nodes(count, voting: count);
        nodes[1] = nodes[1] with { IsOnline = false, IsLeaving = true, HasLeft = true };

        Assert.Equal(demoted, VoterPolicy.Next(nodes, wanted: count)?.Demoted.Single());
    }

    [Fact]
    public void AnyCluster_ComesToRest_AndNoChangeTakesTheLeadersVoteOrGivesOneToALostNode()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var nodes = Nodes(random.Next(7, 25), voting: 1).ConvertAll(node => node.Leads ? node : node with
            {
                Votes = random.Next(2) == 0,
                IsOnline = random.Next(5) > 0,
                IsLeaving = random.Next(8) == 0,
                IsWitness = random.Next(8) == 0,
                Domain = $"{random.Next(3)}/{random.Next(2)}",
            });

            var voters = Settle(nodes, wanted: 7);

            Assert.Contains(voters, voter => voter.Leads);
            Assert.All(voters, voter => Assert.True(voter.IsOnline || nodes[NumberOf(voter) - 1].Votes));
            Assert.Equal(Math.Min(7, nodes.Count(node => node.Stays)), voters.Count(voter => voter.Stays));
        }
    }

    private static int NumberOf(VoterCandidate node) => int.Parse(node.Name[1..], provider: null);

    private static List<VoterCandidate> Nodes(int count, int voting) =>
    [
        .. Enumerable.Range(1, count).Select(number => new VoterCandidate($"n{number}")
        {
            Votes = number <= voting,
            Leads = number == 1,
            IsOnline = true,
            Answers = true,
        }),
    ];

    private static List<VoterCandidate> Settle(List<VoterCandidate> nodes, int wanted)
    {
        for (var changes = 0; VoterPolicy.Next(nodes, wanted) is { } change; changes++)
        {
            Assert.True(changes < 30, $"the changes do not end: {change}");
            nodes = nodes.ConvertAll(node => node with
            {
                Votes = node.Name == change.Promoted || node.Votes && !change.Demoted.Contains(node.Name),
            });
        }

        return nodes.FindAll(node => node.Votes);
    }
}
