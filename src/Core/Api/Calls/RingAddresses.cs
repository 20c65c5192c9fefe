using Microkernel.Kernel.State;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Calls;

/// <summary>
/// A core is also reached at its node's addresses on the rings: a node is renumbered by changing those.
/// </summary>
internal static class RingAddresses
{
    /// <summary>
    /// The addresses (<c>host:port</c>) that a core is known at, and behind them those on the rings, with the same
    /// port.
    /// </summary>
    public static IReadOnlyList<string> AddTo(string node, IReadOnlyList<string> known, ClusterSnapshot snapshot)
    {
        if (known.Count == 0)
        {
            return known;
        }

        var port = known[0][known[0].LastIndexOf(':')..];
        return
        [
            .. known.Union(snapshot.OfKind(Object.SpecOneofCase.Ring).SelectMany(ring => ring.Ring.Addresses)
                .Where(on => on.Node == node)
                .Select(on => (on.Address.Contains(':', StringComparison.Ordinal) ? $"[{on.Address}]" : on.Address)
                    + port)),
        ];
    }
}
