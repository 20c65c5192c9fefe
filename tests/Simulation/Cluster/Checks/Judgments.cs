using System.Collections.Concurrent;
using Simulation.Cluster.Faults;

namespace Simulation.Cluster.Checks;

/// <summary>
/// Counts how often the checks that have exemptions really judge something, over all seeds of a run. A check that
/// hardly ever does would pass whatever the cluster did.
/// </summary>
internal sealed class Judgments
{
    public const string NoHostLost = "no command costs a host";
    public const string AdviceHelps = "the advice is enough";
    public const string FencingGains = "the fencing of a host that answers gains something";
    public const string FewInterruptions = "interruptions are bounded";
    public const string HoldStays = "a hold stays";
    public const string StopAnnounced = "a command stops only what it announced";
    public const string ServiceStays = "an unforced command costs no service";

    /// <summary>Fewer seeds may miss a floor by chance.</summary>
    private const int SeedsMin = 50;

    private readonly ConcurrentDictionary<string, int> _counts = [];

    public void Count(string rule) => _counts.AddOrUpdate(rule, 1, (_, count) => count + 1);

    /// <summary>Prints the counts, and returns which is below its floor; null for none.</summary>
    public string? Report(Hazards? hazards, long seeds)
    {
        string? failure = null;
        foreach (var (rule, inTenSeeds) in seeds < SeedsMin ? [] : FloorsOf(hazards))
        {
            var (count, floor) = (_counts.GetValueOrDefault(rule), inTenSeeds * seeds / 10);
            Console.WriteLine($"'{rule}' judged {count} times; its floor is {floor}.");
            failure ??= count < floor ? $"'{rule}' judges too seldom." : null;
        }

        return failure;
    }

    private static (string Rule, int InTenSeeds)[] FloorsOf(Hazards? hazards) => hazards switch
    {
        Hazards.Administration | Hazards.Routine => [(NoHostLost, 50), (HoldStays, 10), (AdviceHelps, 5)],
        Hazards.Administration | Hazards.BrokenScripts => [(FencingGains, 1), (FewInterruptions, 9)],
        Hazards.Administration | Hazards.Carelessness => [(ServiceStays, 50)],
        Hazards.Administration => [(StopAnnounced, 5), (ServiceStays, 5)],
        _ => [],
    };
}
