using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Drivers;

/// <summary>The part of this node's report that lists its drivers.</summary>
internal sealed class DriverReports(DriverRegistry drivers) : IReportSource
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

    public void AddTo(NodeReport report)
    {
        report.LostAgentClasses.Add(drivers.LostAgentClasses);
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
