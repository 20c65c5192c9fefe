using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.State;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Drivers;

/// <summary>The part of this node's report that lists its drivers.</summary>
internal sealed class DriverReports(DriverRegistry drivers, DriverGracePeriod gracePeriod) : IReportSource
{
    public event Action? Changed
    {
        add
        {
            drivers.Changed += value;
            drivers.HealthReceived += value;
        }

        remove
        {
            drivers.Changed -= value;
            drivers.HealthReceived -= value;
        }
    }

    /// <summary>Why a node cannot start a resource, by its report; null unless it has lost the driver.</summary>
    public static string? WhyUnfit(ClusterSnapshot snapshot, ResourceOnNode at) =>
        snapshot.Reports.GetValueOrDefault(at.Node) is { UnusableAgentClasses: [_, ..] unusable }
        && snapshot.DeclarationOf(at.Resource) is { } declared
        && unusable.Contains(AgentClass.Of(declared.Resource.Agent))
            ? $"its driver on {at.Node} does not work"
            : null;

    public void AddTo(NodeReport report)
    {
        report.Drivers.Clear();
        report.LostAgentClasses.Clear();
        report.UnusableAgentClasses.Clear();
        report.LostAgentClasses.Add(drivers.LostAgentClasses);
        report.UnusableAgentClasses.Add(report.LostAgentClasses.Where(one => gracePeriod.Of(one) != AbsenceKind.Brief));
        foreach (var driver in drivers.Drivers)
        {
            var handshake = driver.Handshake;
            report.Drivers.Add(new DriverReport
            {
                Name = driver.Name,
                Version = handshake?.Version ?? "",
                InstanceId = handshake?.InstanceId ?? "",
                State = (int)driver.State,
                Reason = driver.Reason,
                Since = driver.Since.ToTimestamp(),
                Pid = handshake?.Pid ?? 0,
                Generation = driver.Generation,
                Idle = driver.IsIdle,
                Problems = { driver.Known.Health.Problems },
                AgentClasses = { driver.State == Microkernel.V1.DriverState.Active ? handshake!.AgentClasses : [] },
                Capabilities = { handshake?.Capabilities.Select(capability => (int)capability) ?? [] },
            });
        }
    }
}
