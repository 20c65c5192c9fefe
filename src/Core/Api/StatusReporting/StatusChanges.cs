using Google.Protobuf;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>Computes the changes of the status that one watcher has not received yet.</summary>
internal sealed class StatusChanges
{
    private Dictionary<string, NodeStatus>? _nodes;
    private Dictionary<string, ResourceStatus>? _resources;

    /// <summary>Returns what to send; the follower has the status afterwards.</summary>
    public WatchStatusResponse Next(StatusView now)
    {
        var response = new WatchStatusResponse { Status = now.Head };
        (_nodes, response.NodeNames) = Take(_nodes, now.Nodes, node => node.Name, response.Nodes);
        (_resources, response.ResourceNames) = Take(_resources, now.Resources, one => one.Name, response.Resources);
        return response;
    }

    private static (Dictionary<string, T> Now, StatusNames? Names) Take<T>(
        Dictionary<string, T>? before, IReadOnlyList<T> all, Func<T, string> name, ICollection<T> changed)
        where T : class, IMessage<T>
    {
        var now = new Dictionary<string, T>(all.Count);
        foreach (var one in all)
        {
            now[name(one)] = one;
            if (before?.GetValueOrDefault(name(one)) is not { } had || !had.Equals(one))
            {
                changed.Add(one);
            }
        }
        // A dictionary that nothing was removed from keeps its order.
        return (now, before is not null && before.Keys.SequenceEqual(now.Keys)
            ? null
            : new StatusNames { Names = { now.Keys } });
    }
}
