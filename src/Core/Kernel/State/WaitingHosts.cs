using System.Collections.Immutable;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.State;

/// <summary>
/// The hosts that have come without their state and ask this node to let them in. Their cores serve nothing
/// yet, so only others can report them.
/// </summary>
internal sealed class WaitingHosts(KernelContext context, TimeProvider time) : IReportSource
{
    /// <summary>A host asks every few seconds; one that has stopped asking is off, or was let in elsewhere.</summary>
    public static readonly TimeSpan Memory = TimeSpan.FromSeconds(30);

    private ImmutableDictionary<string, (string Obstacle, ITimer Expiry)> _waiting = [];

    public event Action? Changed;

    /// <summary>Why a node's host waits, by the leader's report; null where it does not.</summary>
    /// <param name="snapshot">The store.</param>
    /// <param name="node">The node.</param>
    /// <param name="reporter">The node whose report counts instead.</param>
    public static string? ObstacleOf(ClusterSnapshot snapshot, string node, string? reporter = null) =>
        snapshot.Reports.GetValueOrDefault(reporter ?? snapshot.Leader?.Node ?? "")
            ?.WaitingHosts.GetValueOrDefault(node);

    public void AddTo(NodeReport report)
    {
        foreach (var (node, host) in _waiting)
        {
            report.WaitingHosts[node] = host.Obstacle;
        }
    }

    /// <summary>Records why a host waits; null when it no longer does. Any thread may call it.</summary>
    public void Record(string node, string? obstacle) => context.Post(() =>
    {
        var before = _waiting.GetValueOrDefault(node);
        before.Expiry?.Dispose();
        _waiting = obstacle is null ? _waiting.Remove(node) : _waiting.SetItem(node, (obstacle, ExpireLater(node)));
        if (before.Obstacle != obstacle)
        {
            Changed?.Invoke();
        }
    });

    private ITimer ExpireLater(string node) =>
        time.CreateTimer(_ => Record(node, null), null, Memory, Timeout.InfiniteTimeSpan);
}
