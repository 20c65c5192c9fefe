using Microkernel.Node.V1;

namespace Microkernel.Kernel.State;

/// <summary>
/// The hosts that have come without their state and ask this node to let them in. Their cores serve nothing
/// yet, so only others can report them.
/// </summary>
internal sealed class WaitingHosts(TimeProvider time) : IReportSource
{
    /// <summary>A host asks every few seconds; one that has stopped asking is off, or was let in elsewhere.</summary>
    public static readonly TimeSpan Memory = TimeSpan.FromSeconds(30);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, (string Obstacle, ITimer Expiry)> _waiting = [];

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
        lock (_lock)
        {
            foreach (var (node, host) in _waiting)
            {
                report.WaitingHosts[node] = host.Obstacle;
            }
        }
    }

    /// <summary>Records why a host waits; null when it no longer does.</summary>
    public void Note(string node, string? obstacle)
    {
        (string? Obstacle, ITimer? Expiry) before;
        lock (_lock)
        {
            _waiting.Remove(node, out var known);
            before = known;
            if (obstacle is not null)
            {
                _waiting[node] =
                    (obstacle, time.CreateTimer(_ => Note(node, null), null, Memory, Timeout.InfiniteTimeSpan));
            }
        }

        before.Expiry?.Dispose();
        if (before.Obstacle != obstacle)
        {
            Changed?.Invoke();
        }
    }
}
