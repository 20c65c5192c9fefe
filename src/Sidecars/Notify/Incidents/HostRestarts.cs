using Microkernel.Model;
using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Notify.Incidents;

/// <summary>
/// Finds hosts that restarted without anybody having missed them: all that a loss of power everywhere leaves to see.
/// </summary>
internal static class HostRestarts
{
    public const string Code = "HostRestarted";

    /// <summary>
    /// Notes the boots of online nodes, and returns an event for each that was online in another one.
    /// </summary>
    public static List<Event> Take(NotifyState state, GetStatusResponse status, IDictionary<string, string> boots)
    {
        var events = new List<Event>();
        var before = state.Boots.Clone();
        state.Boots.Clear();
        foreach (var node in status.Nodes.Where(node => node.IsPresent()))
        {
            if (!boots.TryGetValue(node.Name, out var boot) || boot.Length == 0)
            {
                continue;
            }

            state.Boots[node.Name] = boot;
            if (before.GetValueOrDefault(node.Name, boot) == boot)
            {
                continue;
            }

            events.Add(new Event
            {
                Code = Code,
                Severity = Severity.Warning,
                Time = status.Time,
                Node = status.Node,
                About = new ObjectReference { Kind = "Node", Name = node.Name },
                Message = $"{node.Name} has restarted, and no quorum saw it go",
            });
        }
        return events;
    }
}
