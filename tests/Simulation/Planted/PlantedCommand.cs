using System.CommandLine;

namespace Simulation.Planted;

/// <summary><c>simulate planted</c>: shows that the simulations find what they are meant to find.</summary>
internal static class PlantedCommand
{
    public static Command Create()
    {
        Search[] all = [.. ConsensusSearches.All, .. ClusterSearches.All];
        var names = new Argument<string[]>("names") { Description = "The defects; by default all." };
        names.AcceptOnlyFromAmong([.. all.Select(search => search.Name)]);
        var seeds = new Option<int>("--seeds") { Description = "How many for each.", DefaultValueFactory = _ => 300 };
        var first = new Option<int?>("--first") { Description = "The first seed; random unless given." };
        var count = new Option<bool>("--count") { Description = "Count the finds, and do not stop at the first." };
        var command = new Command("planted", "Plants one defect at a time, and searches for its expected violation.")
        {
            names, seeds, first, count,
        };
        command.SetAction(parsed =>
        {
            var from = parsed.GetValue(first) ?? Random.Shared.Next(1_000_000_000);
            var range = Enumerable.Range(from, parsed.GetValue(seeds));
            var chosen = parsed.GetValue(names) ?? [];
            Console.WriteLine($"The first seed is {from}.");
            return all.Where(search => chosen.Length == 0 || chosen.Contains(search.Name)).Count(search =>
                !(parsed.GetValue(count) ? search.Count(range, Console.Out) : search.Find(range, Console.Out)));
        });
        return command;
    }
}
