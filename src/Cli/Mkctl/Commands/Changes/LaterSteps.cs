using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Changes;

/// <summary>
/// What scripts do after a change that cannot take effect yet: they end the cluster's maintenance, in which they made
/// several, or enable what a resource needs and end the maintenance of its node.
/// </summary>
internal static class LaterSteps
{
    /// <summary>Returns a change together with those steps; null where there are none.</summary>
    /// <param name="all">All declared objects.</param>
    /// <param name="changed">The objects as the change leaves them.</param>
    /// <param name="enablesAll">Whether everything that is disabled may be enabled next.</param>
    public static GetPlanRequest? After(IReadOnlyList<V1.Object> all, IReadOnlyList<V1.Object> changed, bool enablesAll)
    {
        var titles = changed.Select(item => item.Title()).ToHashSet();
        var request = new GetPlanRequest { Objects = { changed } };
        foreach (var item in all.Where(item => !titles.Contains(item.Title())))
        {
            if (item.Cluster is { Maintenance: true })
            {
                request.Objects.Add(
                    new V1.Object(item) { Cluster = new ClusterSpec(item.Cluster) { Maintenance = false } });
            }
            else if (enablesAll && item.Node is { Maintenance: true })
            {
                request.Objects.Add(new V1.Object(item) { Node = { Maintenance = false } });
            }
            else if (enablesAll && (item.Resource?.TargetRole ?? item.Group?.TargetRole) == TargetRole.Stopped)
            {
                request.Objects.Add(item.Clone());
                request.Objects[^1].SetTargetRole(TargetRole.Unspecified);
            }
        }

        return request.Objects.Count > changed.Count ? request : null;
    }
}
