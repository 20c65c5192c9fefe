using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// Reports the nodes that may yet lose their power by a request whose agent was ended. Such a node is a bad place to
/// move to, but nothing waits for it.
/// </summary>
internal sealed class LateRequests(TimeProvider time) : Controller, IReportSource
{
    public const string Reason = "may still lose its power by a fence request that was withdrawn";

    private readonly Dictionary<string, TimeSpan> _until = [];

    public event Action? Changed;

    public static bool MayHit(ClusterSnapshot snapshot, string node) => IsOnline(snapshot, node)
        && snapshot.Reports.Any(report => report.Value.MayLosePower.Contains(node) && IsOnline(snapshot, report.Key));

    /// <summary>Whether this node has such a request, which the store may not show yet.</summary>
    public bool HasOwnFor(string node) => _until.ContainsKey(node);

    public void Add(ClusterSnapshot snapshot, string node)
    {
        _until[node] = time.Uptime() + FenceRace.TimeToAct(snapshot, node);
        Changed?.Invoke();
        Wake();
    }

    public void AddTo(NodeReport report) => report.MayLosePower.Add(_until.Keys.Order(StringComparer.Ordinal));

    public override Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var now = time.Uptime();
        foreach (var node in _until.Keys.Where(one => _until[one] <= now).ToList())
        {
            _until.Remove(node);
            Changed?.Invoke();
        }

        return Task.FromResult(_until.Values.Min(until => (TimeSpan?)until) - now);
    }

    private static bool IsOnline(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Online;
}
