using System.CommandLine;
using Microkernel.EndToEnd.Chaos.Rounds;
using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.Chaos;

/// <summary><c>lab chaos</c>: a campaign of faults on three real nodes.</summary>
internal static class ChaosCommand
{
    public static Command Create()
    {
        var minutes = new Option<double>("--minutes") { Description = "How long.", DefaultValueFactory = _ => 3 };
        var rounds =
            new Option<int>("--rounds") { Description = "At least so many rounds.", DefaultValueFactory = _ => 1 };
        var seed =
            new Option<int>("--seed") { Description = "What rounds are drawn from.", DefaultValueFactory = _ => 1 };
        var first = new Option<int>("--first") { Description = "Round to begin with.", DefaultValueFactory = _ => 1 };
        var round = new Option<int?>("--round") { Description = "Only this round of the seed." };
        var faults = new Option<string>("--faults")
        {
            Description = "Only faults with one of these in their names, as 'disk,clock'.",
            DefaultValueFactory = _ => "",
        };
        var other = new Option<FileInfo?>("--other-core")
        {
            Description = "Another version of microkerneld, below this repository, for upgrades and back.",
        };
        var load = new Option<int>("--load")
        {
            Description = "Busy loops for each core of this machine, while many resources restart; 0: neither.",
            DefaultValueFactory = _ => new ChaosOptions().Load,
        };
        var keepLogs = new Option<bool>("--keep-logs")
        {
            Description = "Keep the logs below artifacts/lab even if all is well.",
        };
        var command = new Command("chaos",
            "Breaks a cluster of three real nodes in every way, and judges what it promised.")
        {
            minutes, rounds, seed, first, round, faults, other, load, keepLogs,
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            if (await LabRequirements.MissingAsync() is { } missing
                || (missing = ClusterPrograms.Missing()) is not null)
            {
                await Console.Error.WriteLineAsync(missing, CancellationToken.None);
                return 1;
            }

            var options = new ChaosOptions
            {
                Duration = TimeSpan.FromMinutes(parsed.GetValue(minutes)),
                Rounds = Math.Max(1, parsed.GetValue(rounds)),
                Seed = parsed.GetValue(seed),
                FirstRound = parsed.GetValue(first),
                OnlyRound = parsed.GetValue(round),
                Faults = parsed.GetValue(faults)!,
                Load = parsed.GetValue(load),
                KeepLogs = parsed.GetValue(keepLogs),
                OtherCore = parsed.GetValue(other) is { } file ? LabPaths.OnHost(file.FullName) : null,
            };
            var results = await Campaign.RunAsync(options, Console.WriteLine, cancellationToken);
            var broken = results.Count(result => result.Violations.Count > 0);
            Console.WriteLine(string.Join('\n', ResultTable.Lines(results)));
            Console.WriteLine($"{results.Count} rounds, {broken} with broken promises");
            return broken == 0 ? 0 : 1;
        });
        return command;
    }
}
