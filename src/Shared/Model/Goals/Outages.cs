using Microkernel.Model.Verdicts;
using Microkernel.V1;

namespace Microkernel.Model.Goals;

/// <summary>Finds the services that a change has taken down although nobody asked for that.</summary>
public static class Outages
{
    /// <summary>Returns the resources that serve, or are only now being stopped.</summary>
    public static IEnumerable<string> Running(GetStatusResponse status) => status.Resources
        .Where(one => one.EffectiveAvailability().Serves() || one.State is RunState.Stopping or RunState.Demoting)
        .Select(one => one.Name);

    /// <summary>Returns those of some resources that should serve and do not.</summary>
    public static List<ResourceStatus> Among(IReadOnlySet<string> names, Outlook outlook) =>
        !outlook.Status.Quorate || IsShutDown(outlook.Status)
            ? []
            : [.. outlook.Status.Resources.Where(one => names.Contains(one.Name) && IsDown(one, outlook))];

    /// <summary>Returns those that are down, and for which nothing is planned.</summary>
    public static List<ResourceStatus> Lasting(IReadOnlySet<string> names, Outlook outlook) =>
        Among(names, outlook).FindAll(one => !outlook.ActionsOf(one.Name).Any());

    /// <summary>Tells whether one of some resources stays down whatever agents have yet to report.</summary>
    public static bool IsDecided(IReadOnlySet<string> names, Outlook outlook) => Lasting(names, outlook).Exists(one =>
        outlook.KnowsWhereToRun || (outlook.KnowsWhatRuns && one.Failures.Any(last => last.Operation == "promote")));

    /// <summary>Returns why a resource is down.</summary>
    public static string Describe(ResourceStatus resource, Outlook outlook) =>
        outlook.WhyNowhere(resource.Name) ?? $"{resource.Name} is down: {resource.Verdict?.Reason}";

    /// <summary>An earlier core gives no verdicts, so only its plan tells an outage from a wanted stop.</summary>
    private static bool IsDown(ResourceStatus resource, Outlook outlook) =>
        resource.Managed && resource.EffectiveAvailability() == Availability.Down && !WaitsForItsNode(resource, outlook)
        && (resource.Verdict is not null || outlook.WhyNowhere(resource.Name) is not null);

    /// <summary>
    /// A drain that would leave a service without room is refused. So if nothing has failed, it is the configuration
    /// that ties the service to the drained node, as with a host's own iSCSI target.
    /// </summary>
    private static bool WaitsForItsNode(ResourceStatus resource, Outlook outlook) =>
        outlook.WhyNowhere(resource.Name) is not null
        && outlook.Status.Nodes.Any(node => node.Standby || node.MayPowerOff || node.NeededForQuorum)
        && !outlook.Status.Resources.Any(one => one.Failures.Any(last => last.Operation is "start" or "promote"));

    /// <summary>Taking every host out of service is a request to stop everything.</summary>
    private static bool IsShutDown(GetStatusResponse status) =>
        status.Nodes.All(node => node.Witness || node.Standby || node.MayPowerOff || node.NeededForQuorum);
}
