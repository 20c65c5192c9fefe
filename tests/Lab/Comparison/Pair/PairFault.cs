namespace Microkernel.EndToEnd.Comparison.Pair;

/// <summary>One fault. It names hosts by their roles, because the two systems may serve on different ones.</summary>
/// <param name="Number">Its place in the series, from 1.</param>
/// <param name="Kind">What happens.</param>
/// <param name="Seconds">How long it lasts.</param>
/// <param name="HitsServing">Whether a fault of one host hits the one that serves.</param>
/// <param name="ServingBmc">Seconds that the BMC of the serving host takes to cut the power.</param>
/// <param name="StandbyBmc">The same for the other host.</param>
internal sealed record PairFault(
    int Number, FaultKind Kind, int Seconds, bool HitsServing, int ServingBmc, int StandbyBmc)
{
    /// <summary>Chosen before the first run. Results with another seed cannot be compared with earlier ones.</summary>
    private const int Seed = 2;

    private static readonly FaultKind[] Cycle =
    [
        FaultKind.SwitchRestart, FaultKind.Unplugged, FaultKind.SlowBmcs, FaultKind.PowerCut,
        FaultKind.Freeze, FaultKind.Panic, FaultKind.ServiceCable, FaultKind.Blackout,
    ];

    public string KindName => Kind switch
    {
        FaultKind.SwitchRestart => "switch restart",
        FaultKind.Unplugged => "one host unplugged",
        FaultKind.SlowBmcs => "ring cut with slow BMCs",
        FaultKind.PowerCut => "power cut of one host",
        FaultKind.Freeze => "frozen host",
        FaultKind.Panic => "kernel panic",
        FaultKind.ServiceCable => "service cable pulled",
        _ => "power cut of both hosts",
    };

    /// <summary>Returns the first faults of the series.</summary>
    public static PairFault[] Draw(int count)
    {
        var random = new Random(Seed);
        return [.. Enumerable.Range(0, count).Select(index => new PairFault(
            index + 1, Cycle[index % Cycle.Length], Seconds: random.Next(3, 61), HitsServing: random.Next(2) == 0,
            ServingBmc: random.Next(21), StandbyBmc: random.Next(21)))];
    }

    public override string ToString()
    {
        var role = Kind is FaultKind.SwitchRestart or FaultKind.SlowBmcs or FaultKind.Blackout ? ""
            : HitsServing ? " (serving)"
            : " (standby)";
        return $"fault {Number}: {KindName}{role} "
            + $"for {Seconds} s; the BMCs take {ServingBmc} s (serving) and {StandbyBmc} s (standby)";
    }
}
