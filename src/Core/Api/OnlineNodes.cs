using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Api;

/// <summary>The reports that describe the present: those of the nodes that are online.</summary>
internal static class OnlineNodes
{
    /// <summary>Sorted by node.</summary>
    public static IEnumerable<KeyValuePair<string, NodeReport>> Reports(ClusterSnapshot snapshot) => snapshot.Reports
        .Where(report => snapshot.Members.GetValueOrDefault(report.Key)?.State == MemberState.Online)
        .OrderBy(report => report.Key, StringComparer.Ordinal);

    /// <summary>The nodes with an active driver that has a capability, sorted.</summary>
    public static IEnumerable<string> With(ClusterSnapshot snapshot, Capability capability) => Reports(snapshot)
        .Where(report => report.Value.Drivers.Any(driver =>
            driver.State == (int)V1.DriverState.Active && driver.Capabilities.Contains((int)capability)))
        .Select(report => report.Key);
}
