namespace Microkernel.EndToEnd.Comparison.Pair;

/// <summary><c>lab compare --rows pair</c>: all systems on two hosts, through the same faults.</summary>
internal static class PairComparison
{
    /// <summary>Shares no factor with the cycle of eight faults, so that each lab gets every kind.</summary>
    private const int LabsPerSystem = 5;

    /// <summary>Setups that compete for the CPU slow the fence tests, from which Microkernel learns.</summary>
    private static readonly TimeSpan Stagger = TimeSpan.FromSeconds(30);

    private static readonly string[] Programs = [PairSite.FenceAgent, "/usr/bin/ipmitool", "/usr/bin/ipmi_sim"];

    /// <summary>Returns the exit code, which is 0 if every fault was measured on all systems.</summary>
    public static async Task<int> RunAsync(int count, CancellationToken ct)
    {
        if (count < 1 || !Programs.All(File.Exists))
        {
            await Console.Error.WriteLineAsync(count < 1
                ? $"--faults is {count}, but must be at least 1."
                : "It needs Debian's packages fence-agents, ipmitool and openipmi.", CancellationToken.None);
            return 1;
        }

        var faults = PairFault.Draw(count);
        // The delay of Pacemaker's tutorial, and one that outlasts the slowest BMC by as much as our own wait does.
        IPairSystem[] systems = [new MicrokernelPair(), new PacemakerPair(delay: 5), new PacemakerPair(delay: 23)];
        var results = new PairResults(systems);
        await Console.Error.WriteLineAsync(
            "Setting up the clusters. The first results take a few minutes.", CancellationToken.None);
        await Task.WhenAll(faults.GroupBy(fault => (fault.Number - 1) % LabsPerSystem).Select(async share =>
        {
            await Task.Delay(Stagger * share.Key, ct);
            await Task.WhenAll(systems.Select(
                system => new PairSeries(system, new(share), outcome => results.Add(system, outcome)).RunAsync(ct)));
        }));

        results.PrintTable([.. faults.Where(results.IsMeasured)]);
        foreach (var fault in faults.Where(fault => !results.IsMeasured(fault)))
        {
            Console.WriteLine($"\nNot measured on all systems, and missing from the table: {fault}");
        }

        return faults.All(results.IsMeasured) ? 0 : 1;
    }
}
