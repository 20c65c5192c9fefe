using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.Chaos.Faults;

/// <summary>Every fault that is drawn from.</summary>
public static class FaultCatalogue
{
    /// <summary>Returns the faults.</summary>
    /// <param name="otherCore">Another version of the core, as hosts see it, to replace the running one by.</param>
    public static IReadOnlyList<Fault> All(string otherCore) =>
    [
        .. ClusterPrograms.Drivers.Append(ClusterPrograms.Core)
            .SelectMany(program => new Fault[] { new KillFault(program), new HangFault(program) }),
        new PowerFault(),
        new UpgradeFault(otherCore),
        .. NetworkFault.All,
        .. DiskFault.All,
        new ClockFault(+5),
        new ClockFault(-5),
        new HungAgentFault(),
        new VanishedAgentFault(),
        .. LyingAgentFault.All,
        new HungFenceDeviceFault(),
        .. CrowdFault.All,
    ];
}
