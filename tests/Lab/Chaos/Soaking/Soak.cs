using System.Diagnostics;
using Microkernel.EndToEnd.Chaos.Faults;
using Microkernel.EndToEnd.Chaos.Judging;
using Microkernel.EndToEnd.Chaos.Rounds;
using Microkernel.EndToEnd.Chaos.Site;
using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.Chaos.Soaking;

/// <summary>
/// Keeps one cluster busy with faults, planned work and changes. The faults spare the first node, so that whatever its
/// programs leak adds up.
/// </summary>
public sealed class Soak(ChaosSite site, Action<string> tell)
{
    /// <summary>The store keeps an hour of history, so a shorter run cannot level off.</summary>
    public static readonly TimeSpan FullDuration = TimeSpan.FromHours(2);

    private static readonly TimeSpan RoundInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RecoveryTimeout = TimeSpan.FromMinutes(2);

    private ChaosNode Spared => site.Nodes[0];

    private ClusterNode Programs => site.Cluster.Nodes[Spared.Name];

    /// <summary>Runs at least one round; returns the promises that were broken.</summary>
    public async Task<IReadOnlyList<string>> RunAsync(TimeSpan duration, int seed, CancellationToken ct)
    {
        var journal = Programs.InstallDriver(ClusterPrograms.Journal, "--size-max", $"{Footprint.JournalMaxMiB}MiB");
        await journal.StopAsync(ct);
        await Spared.SignalAsync(ClusterPrograms.Journal, "KILL");
        await journal.StartAsync(ct);
        var core = await CoreProcessAsync();
        var elapsed = Stopwatch.StartNew();
        using var pace = new PeriodicTimer(RoundInterval);
        List<Footprint> samples = [];
        List<string> violations = [];
        foreach (var round in Round.Deal(seed, [.. FaultCatalogue.All("").Except(CrowdFault.All)]))
        {
            var known = violations.Count;
            await AdministerAsync(round.Number, violations.Add, ct);
            var runner = new RoundRunner(site, restarts: false) { Victims = [site.Nodes[1 + (round.Seed % 2)]] };
            var result = await runner.RunAsync(round with { Stage = Stage.All[0] }, ct);
            violations.AddRange(result.Violations);
            samples.Add(await Footprint.OfAsync(Spared, ct));
            tell($"{round.Number,4} {samples[^1]}; {result.Happened}");
            violations[known..].ForEach(violation => tell($"     VIOLATION: {violation}"));
            if (result.Recovery is null || elapsed.Elapsed >= duration)
            {
                break;
            }

            await pace.WaitForNextTickAsync(ct);
        }

        if (await CoreProcessAsync() != core)
        {
            violations.Add($"the core of {Spared.Name} was restarted, although nothing had harmed it");
        }

        var quarters = Footprint.QuartersOf(samples);
        Array.ForEach(quarters, quarter => tell($"quarter: {quarter}"));
        return elapsed.Elapsed < FullDuration || quarters[3].IsLevelWith(quarters[2])
            ? violations
            : [.. violations, "the last quarter has not levelled off"];
    }

    private static string[] PlannedWork(int round, string node) => (round % 4) switch
    {
        0 => [$"standby {node} --wait", $"unstandby {node}"],
        1 => [$"maintenance on {node}", $"maintenance off {node}"],
        2 => ["restart disk-b"],
        _ => ["disable service-a --wait", "enable service-a --wait"],
    };

    /// <summary>Each round's resource has a new name, as whatever is kept by name would then pile up.</summary>
    private async Task AdministerAsync(int round, Action<string> refused, CancellationToken ct)
    {
        string[] lines =
        [
            $"create resource r{round} ocf:heartbeat:Dummy", $"set r{round} state=/run/r{round}",
            .. PlannedWork(round, site.Nodes[round % site.Nodes.Count].Name), $"delete resource r{round} --wait",
        ];
        foreach (var line in lines)
        {
            if (await Programs.MkctlAsync(line.Split(' ')) is { ExitCode: not 0 } result)
            {
                refused($"round {round}: mkctl {line}: {result.Error}");
            }
        }

        await Recovery.WaitAsync(site, RecoveryTimeout, ct);
    }

    private async Task<string> CoreProcessAsync()
    {
        var pidAndStart = $"cut -d ' ' -f 1,22 /proc/$(pgrep -ox {ClusterPrograms.Core})/stat";
        return (await Spared.Host.ExecuteAsync(["sh", "-c", pidAndStart])).EnsureSuccess().Output;
    }
}
