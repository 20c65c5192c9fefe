using System.Runtime.CompilerServices;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>An immutable status that many watchers share, with its lists kept apart from the rest.</summary>
/// <param name="Head">The status without nodes and resources.</param>
/// <param name="Nodes">Its nodes.</param>
/// <param name="Resources">Its resources.</param>
internal sealed record StatusView(
    GetStatusResponse Head, IReadOnlyList<NodeStatus> Nodes, IReadOnlyList<ResourceStatus> Resources)
{
    private static readonly ConditionalWeakTable<GetStatusResponse, StatusView> Views = [];

    /// <summary>Takes a status apart, once for all watchers.</summary>
    public static StatusView Of(GetStatusResponse status) => Views.GetValue(status, shared => Split(shared.Clone()));

    private static StatusView Split(GetStatusResponse status)
    {
        var view = new StatusView(status, [.. status.Nodes], [.. status.Resources]);
        status.Nodes.Clear();
        status.Resources.Clear();
        return view;
    }
}
