namespace Microkernel.EndToEnd.Comparison.Pair;

/// <summary>What one fault did to one system. docs/benchmarks.md defines the figures.</summary>
internal sealed record Outcome(
    PairFault Fault, TimeSpan WithoutService, IReadOnlyList<PowerOff> Fencings, bool NeededPerson, bool IsServing,
    string Directory)
{
    public int NeedlessFencings => Fencings.Where((fencing, index) => index > 0 || fencing.WasInContact).Count();

    public bool LostBoth => Fencings.Any(fencing => fencing.LeftNoHost);

    public bool KeepsLogs => NeededPerson || LostBoth;

    public override string ToString() =>
        $"{WithoutService.TotalSeconds:0.0} s without service, {Fencings.Count} fenced ({NeedlessFencings} needless)"
        + (LostBoth ? ", both hosts lost" : "")
        + (NeededPerson ? $", person needed (service {(IsServing ? "up" : "down")})" : "")
        + (KeepsLogs ? $"; see {Directory}" : "");
}
