using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>Reports which rings still carry the heartbeats that another ring has lost.</summary>
internal static class RingRedundancy
{
    /// <summary>Says so for nodes that are not heard on a ring.</summary>
    /// <param name="status">The status, with what is heard on each ring.</param>
    /// <param name="nodes">The nodes.</param>
    /// <param name="without">The ring that fails; empty where none is known to.</param>
    public static string Of(GetStatusResponse status, IReadOnlyCollection<string> nodes, string without = "")
    {
        var heardOn = nodes.Where(node => status.Rings.Any(ring => ring.Peers.Any(peer => peer.Node == node)))
            .ToDictionary(node => node, node => status.Rings
            .Where(ring => ring.Name != without && ring.Peers.Any(peer => peer.Node == node && peer.Heard))
            .Select(ring => ring.Name).ToList());
        var cut = heardOn.Where(heard => heard.Value.Count == 0).Select(heard => heard.Key).ToList();
        if (cut.Count > 0)
        {
            return $"No ring carries heartbeats of {string.Join(" and ", cut)} now.";
        }

        return heardOn.Values.SelectMany(rings => rings).Distinct().ToArray() switch
        {
            [] => "",
            [var only] => $"Meanwhile ring {only} carries heartbeats.",
            [.. var others, var last] => $"Meanwhile rings {string.Join(", ", others)} and {last} carry heartbeats.",
        };
    }
}
