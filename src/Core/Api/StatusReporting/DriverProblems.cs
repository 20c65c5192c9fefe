using Microkernel.Api.Problems;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.Model.Agents;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>What drivers find wrong with themselves, where it matters and no other problem says it.</summary>
internal static class DriverProblems
{
    public static IEnumerable<Problem> Of(ClusterSnapshot snapshot, GetStatusResponse status) =>
        from report in OnlineNodes.Reports(snapshot)
        from driver in report.Value.Drivers
        where driver.Problems.Count > 0 && driver.State == (int)V1.DriverState.Active
        let own = status.Resources.Where(resource => resource.Nodes.Contains(report.Key)
            && driver.AgentClasses.Contains(AgentClass.Of(resource.Agent))).ToList()
        where own.Count > 0 || driver.Capabilities.Contains((int)Driver.V1.Capability.Journal)
        where own.All(resource => NodeAttributes.ProblemAt(snapshot, new(report.Key, resource.Name)) is null)
        select Wording.DriverUnwell(report.Key, driver.Name, driver.Problems[0]);
}
