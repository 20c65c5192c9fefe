using Microkernel.Kernel.State;
using Microkernel.Model.Agents;

namespace Microkernel.Api.Operations;

/// <summary>Finds what an earlier version would harm. Pure.</summary>
internal static class Downgrade
{
    private static readonly Version FirstWithChecks = new(0, 3, 0);

    /// <summary>Says why a core of this version must not run the cluster; null if nothing is known.</summary>
    public static string? Obstacle(ClusterSnapshot snapshot, string version)
    {
        if (!Version.TryParse(version, out var parsed) || parsed >= FirstWithChecks)
        {
            return null;
        }

        var checks = snapshot.OfKind(V1.Object.SpecOneofCase.Resource)
            .Where(item => HostCheck.Is(item.Resource)).Select(item => item.Metadata.Name).ToList();
        return checks.Count == 0
            ? null
            : $"version {version} cannot stop the checks {string.Join(", ", checks)}, and would fence their hosts: "
                + $"delete them first, while the drivers of {FirstWithChecks} or later are running";
    }
}
