using Microkernel.Api;
using Microkernel.Api.StatusReporting;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Core.Drivers;

/// <summary>
/// Says which drivers a node needs. It goes by what is declared, wherever that runs: no probe, failover or fencing
/// waits for a driver to start. Pure.
/// </summary>
/// <param name="sidecars">For capabilities that the kernel does not use: the kind of object that needs each.</param>
internal sealed class DriverDemand(Dictionary<Capability, Kind> sidecars)
{
    public bool IsNeeded(HandshakeResponse driver, ClusterSnapshot snapshot, string node) =>
        driver.Capabilities.Any(capability => capability switch
        {
            Capability.Resources => AgentsOn(snapshot, node).Any(
                agent => driver.AgentClasses.Contains(AgentClass.Of(agent))),
            Capability.Fencing => snapshot.OfKind(Kind.FenceDevice).Any(
                device => !BuiltInDevices.Has(device.FenceDevice.Agent)),
            Capability.Arbiter => snapshot.OfKind(Kind.FenceDevice).Any(
                device => device.FenceDevice.Agent == BuiltInDevices.Arbiter),
            // A File that is deleted during a maintenance is removed when that ends.
            Capability.Files => snapshot.OfKind(Kind.File).Any() || snapshot.IsInMaintenance(node),
            Capability.Authentication or Capability.Guests or Capability.Checks => false,
            Capability.Drill => DrillInputs.Examiner(snapshot) == node,
            Capability.Jobs => StoredJobs.AnyRuns(snapshot),
            _ => !sidecars.TryGetValue(capability, out var kind) || snapshot.OfKind(kind).Any(),
        });

    /// <summary>What was deleted has yet to be stopped.</summary>
    private static IEnumerable<string> AgentsOn(ClusterSnapshot snapshot, string node) =>
        snapshot.OfKind(Kind.Resource).Select(resource => resource.Resource.Agent).Concat(
            snapshot.Resources.NotableOn(node).Where(record => record.Value.State != RecordedState.Stopped)
                .Select(record => record.Value.Agent));
}
