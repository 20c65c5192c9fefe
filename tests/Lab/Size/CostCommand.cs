using System.CommandLine;
using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.Size;

/// <summary><c>lab cost</c>: the processor time of each kind of work, summed over all nodes.</summary>
internal static class CostCommand
{
    private const int Changes = 10;

    private static readonly Dictionary<string, (int Nodes, Func<CostTrial, Task> Run)> Trials = new()
    {
        ["probe"] = (12, ProbeAsync),
        ["failover"] = (3, FailOverAsync),
        ["daily"] = (3, DailyAsync),
    };

    public static Command Create()
    {
        var rows = new Argument<string[]>("rows") { DefaultValueFactory = _ => [.. Trials.Keys] };
        var command = new Command("cost", "Measures the CPU time of a probe, a failover, a monitor and a change.")
        {
            rows.AcceptOnlyFromAmong([.. Trials.Keys]),
        };
        command.SetAction(async (parsed, ct) =>
        {
            if ((await LabRequirements.MissingAsync() ?? ClusterPrograms.Missing()) is { } missing)
            {
                await Console.Error.WriteLineAsync(missing, CancellationToken.None);
                return 1;
            }

            Console.WriteLine("| ms | CPU time | the agents' part | elapsed |\n| --- | --- | --- | --- |");
            foreach (var (nodes, run) in parsed.GetValue(rows)!.Select(name => Trials[name]))
            {
                await using var lab = await Lab.StartAsync(new() { Topology = Benchmarked.Topology(nodes) }, ct);
                using var trial = new CostTrial(Benchmarked.Install(lab, ct), ct);
                await trial.FormAsync();
                await run(trial);
            }

            return 0;
        });
        return command;
    }

    private static async Task ProbeAsync(CostTrial trial)
    {
        await trial.StartAsync(12);
        await trial.SettleAsync();
        await trial.MeasureAsync("a probe, with 12 nodes and 120 new resources", 12 * 120, () => trial.ProbeAsync(120));
    }

    private static async Task FailOverAsync(CostTrial trial)
    {
        await trial.StartAsync(501);
        await trial.SettleAsync();
        await trial.MeasureLossAsync();
    }

    private static async Task DailyAsync(CostTrial trial)
    {
        await trial.StartAsync(1000);
        await trial.ShellAsync(CostTrial.Drill);
        await trial.MeasureAsync("a monitor, with 1,000 resources", 1000, trial.RestAsync);
        await trial.SettleAsync();
        await trial.MeasureAsync("`mkctl drill` with 1,000 resources", 1, () => trial.ShellAsync(CostTrial.Drill));
        await trial.MeasureAsync("`mkctl set` with 1,000 resources", Changes, () => trial.ShellAsync(
            $"for n in $(seq {Changes}); do mkctl set r$n spec.stickiness=$n; sleep 0.7; done"));
    }
}
