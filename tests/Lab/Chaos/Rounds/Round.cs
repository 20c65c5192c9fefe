using Microkernel.EndToEnd.Chaos.Faults;

namespace Microkernel.EndToEnd.Chaos.Rounds;

/// <summary>One fault at one moment, on one kind of node.</summary>
/// <param name="Number">From 1.</param>
/// <param name="Fault">What breaks.</param>
/// <param name="Stage">When.</param>
/// <param name="OnLeader">Whether it hits the node that leads then; else another that lives.</param>
/// <param name="Seed">What the rest is drawn from, as how long it lasts.</param>
public sealed record Round(int Number, Fault Fault, Stage Stage, bool OnLeader, int Seed)
{
    /// <summary>
    /// Deals rounds without end: every fault comes once before any comes again, and so do the moments.
    /// </summary>
    public static IEnumerable<Round> Deal(int seed, IReadOnlyList<Fault> faults)
    {
        var random = new Random(seed);
        return Deck(faults, random).Zip(Deck(Stage.All, random))
            .Select((dealt, i) => new Round(i + 1, dealt.First, dealt.Second, random.Next(2) == 0, random.Next()));
    }

    /// <summary>Returns what it does, for people.</summary>
    public override string ToString() => $"{Fault.Name} {Stage.Name}, on {(OnLeader ? "the leader" : "another node")}";

    private static IEnumerable<T> Deck<T>(IReadOnlyList<T> cards, Random random)
    {
        while (true)
        {
            T[] shuffled = [.. cards];
            random.Shuffle(shuffled);
            foreach (var card in shuffled)
            {
                yield return card;
            }
        }
    }
}
