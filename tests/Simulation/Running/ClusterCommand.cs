using System.CommandLine;
using Simulation.Checks;
using Simulation.Cluster;
using Simulation.Cluster.Administration;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Scenarios;

namespace Simulation.Running;

/// <summary><c>simulate cluster</c>: whole cluster managers instead of consensus alone.</summary>
internal static class ClusterCommand
{
    private const int LinesMax = 300;

    public static Command Create()
    {
        var seeds = new Option<long>("--seeds") { Description = "How many.", DefaultValueFactory = _ => 100 };
        var first = new Option<int>("--first") { Description = "The first seed.", DefaultValueFactory = _ => 1 };
        var threads = new Option<int>("--threads")
        {
            Description = "How many at once.",
            DefaultValueFactory = _ => Environment.ProcessorCount,
        };
        var replay = new Option<int?>("--replay") { Description = "Run one seed and tell its story." };
        var hosts = new Option<int?>("--hosts") { Description = "Hosts, 2 to 64; by default 2 to 7." };
        var hazards = new Option<Hazards?>("--hazards")
        {
            Description = "What the worlds have beside the usual faults; drawn unless given.",
        };
        var mistake = new Option<PlantedMistake>("--mistake")
        {
            Description = "A mistake that each core makes.",
            HelpName = "name",
        };
        var aim = new Option<ClusterAim>("--aim") { Description = "Aim the faults at one coincidence." };
        var keepGoing = new Option<bool>("--keep-going")
        {
            Description = "Name each seed that fails, and do not stop at the first.",
        };
        var scenario = new Option<string[]>("--scenario")
        {
            Description = "Play the scripts whose names begin so, each under the seeds.",
            AllowMultipleArgumentsPerToken = true,
        };
        var steps = new Option<int[]>("--steps")
        {
            Description = "With --hazards Administration: take only these steps.",
            AllowMultipleArgumentsPerToken = true,
        };
        var command = new Command("cluster",
            "Whole cluster managers: real cores, models of drivers, faults of every kind.")
        {
            seeds, first, threads, replay, hosts, hazards, mistake, aim, keepGoing, scenario, steps,
        };
        command.SetAction((parsed, ct) =>
        {
            var options = new ClusterOptions
            {
                Seed = parsed.GetValue(replay) ?? parsed.GetValue(first),
                Hosts = parsed.GetValue(hosts),
                Hazards = parsed.GetValue(hazards),
                Mistake = parsed.GetValue(mistake),
                Aim = parsed.GetValue(aim),
                Steps = parsed.GetValue(steps) is { Length: > 0 } taken ? taken : null,
            };
            if (parsed.GetValue(scenario) is { Length: > 0 } names)
            {
                var isReplay = parsed.GetValue(replay) is not null;
                return Task.FromResult(
                    names.Sum(name => Play(name, options, isReplay ? 1 : (int)parsed.GetValue(seeds), isReplay)));
            }

            if (parsed.GetValue(replay) is not null)
            {
                var (story, found) = Replay(options);
                Console.WriteLine(string.Join('\n', story));
                Console.WriteLine(found is null ? $"Seed {options.Seed} keeps all promises." : $"{found}");
                return Task.FromResult(found is null ? 0 : 1);
            }

            Func<ClusterOptions, string?> play = parsed.GetValue(keepGoing) ? InOneLine : Run;
            var run = new ManySeeds(
                seed => play(options with { Seed = seed }), options.Seed, parsed.GetValue(seeds),
                parsed.GetValue(threads), Console.Out)
            {
                KeepsGoing = parsed.GetValue(keepGoing),
            };
            var failure = run.Run(ct) ?? options.Judgments.Report(options.Hazards, parsed.GetValue(seeds));
            if (failure is not null)
            {
                Console.WriteLine(failure);
            }

            return Task.FromResult(failure is null ? 0 : 1);
        });
        return command;
    }

    /// <summary>Returns the command that replays a seed.</summary>
    public static string ReplayCommand(ClusterOptions options) => $"simulate cluster --replay {options.Seed}"
        + (options.Hosts is { } hosts ? $" --hosts {hosts}" : "")
        + (options.Hazards is { } hazards ? $" --hazards '{hazards}'" : "")
        + (options.Aim == ClusterAim.None ? "" : $" --aim {options.Aim}")
        + (options.Mistake == PlantedMistake.None ? "" : $" --mistake {options.Mistake}");

    private static int Play(string name, ClusterOptions options, int seeds, bool isTold)
    {
        var scenarios = Scenario.All.Where(one => one.Name.StartsWith(name, StringComparison.Ordinal)).ToList();
        var failures = 0;
        foreach (var scenario in scenarios)
        {
            var played = options with { Scenario = scenario, Hosts = scenario.Hosts, Hazards = scenario.Hazards };
            if (isTold)
            {
                Console.WriteLine(string.Join('\n', Replay(played).Story));
            }

            var found = Enumerable.Range(options.Seed, seeds).Select(seed => InOneLine(played with { Seed = seed }))
                .FirstOrDefault(failure => failure is not null);
            Console.WriteLine($"{scenario.Name}: {found ?? "as it should be"}");
            failures += found is null ? 0 : 1;
        }

        return scenarios.Count == 0
            ? throw new ArgumentException($"--scenario: no name begins with '{name}'")
            : failures;
    }

    private static string? InOneLine(ClusterOptions options) =>
        Try(new ClusterWorld(options)) is { } found ? $"Seed {options.Seed}: {found.Message.Split('\n')[0]}" : null;

    /// <summary>Returns what went wrong, with the end of its story; null when nothing did.</summary>
    private static string? Run(ClusterOptions options)
    {
        if (Try(new ClusterWorld(options)) is not { } found)
        {
            return null;
        }

        if (options.Hazards?.HasFlag(Hazards.Administration) == true)
        {
            return Shrink(options, found);
        }

        var (story, again) = Replay(options);
        return $"Seed {options.Seed}: {(found is ViolationException ? found.Message : found)}\n{string.Join('\n', story.TakeLast(LinesMax))}\n"
            + (again?.Message == found.Message ? "It replays exactly" : $"It does NOT replay: {again?.Message}")
            + $": {ReplayCommand(options)}";
    }

    /// <summary>Leaves out each step without which the same rule is still broken, and tells what is left.</summary>
    private static string Shrink(ClusterOptions options, Exception found)
    {
        var rule = found.Message.Split(':')[0];
        var steps = options.Steps ?? [.. Enumerable.Range(1, Administrator.Steps)];
        foreach (var size in (int[])[6, 2, 1, 1])
        {
            foreach (var some in steps.Chunk(size).Reverse())
            {
                int[] fewer = [.. steps.Except(some)];
                if (fewer.Length > 0
                    && Try(new ClusterWorld(options with { Steps = fewer }))?.Message.Split(':')[0] == rule)
                {
                    steps = fewer;
                }
            }
        }
        var (story, again) = Replay(options with { Steps = steps });
        return $"Seed {options.Seed}: {again?.Message}\n"
            + string.Join('\n', story.Where(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
                is [_, "step" or "operator" or "world", _, ..]))
            + $"\nThe whole story: simulate cluster --replay {options.Seed} --hazards '{options.Hazards}' "
            + $"--steps {string.Join(' ', steps)}{(options.Hosts is { } hosts ? $" --hosts {hosts}" : "")}";
    }

    private static (IReadOnlyList<string> Story, Exception? Found) Replay(ClusterOptions options)
    {
        var world = new ClusterWorld(options with { IsTold = true });
        var found = Try(world);
        return ([.. world.Story], found);
    }

    private static Exception? Try(ClusterWorld world)
    {
        try
        {
            world.Run();
            return null;
        }
#pragma warning disable CA1031 // Whatever is thrown in a world is a finding.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            return exception;
        }
        finally
        {
            world.Dispose();
        }
    }
}
