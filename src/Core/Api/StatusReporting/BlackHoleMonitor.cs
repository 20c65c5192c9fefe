using Microkernel.Api.Calls;
using Microkernel.Api.Problems;
using Microkernel.Api.Security;
using Microkernel.Kernel;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>
/// Finds the networks that pass heartbeats but drop large frames, as after a switch has lost its MTU, and has the calls
/// between cores avoid them. Raft's links leave such a network by themselves.
/// </summary>
internal sealed class BlackHoleMonitor(
    MemberDirectory members, IQuorum quorum, NodeIdentity self, PeerDialer? dialer = null) : Controller, IReportSource
{
    /// <summary>Failures in a row that a lossy network would hardly cause.</summary>
    private const int Attempts = 3;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(15);

    private Dictionary<string, string> _found = [];

    public event Action? Changed;

    /// <summary>One problem for each ring, and for each address that is on none.</summary>
    public static IEnumerable<Problem> Problems(ClusterSnapshot snapshot) =>
        from report in OnlineNodes.Reports(snapshot)
        from hole in report.Value.BlackHoles.OrderBy(hole => hole.Key, StringComparer.Ordinal)
        let host = PeerDialer.Split(hole.Key).Host
        let ring = snapshot.OfKind(V1.Object.SpecOneofCase.Ring)
            .FirstOrDefault(ring => ring.Ring.Addresses.Any(one => one.Address == host))?.Metadata.Name
        group (From: report.Key, To: hole.Value, Host: host) by (Ring: ring, Node: ring is null ? hole.Value : null)
        into paths
        let path = paths.First()
        select Wording.LargeFrames(paths.Key.Ring, path.From, path.To, path.Host);

    public void AddTo(NodeReport report) => report.BlackHoles.Add(_found);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (dialer is null)
        {
            return null;
        }

        var asksAll = !ClusterSize.IsLarge(snapshot) || quorum.IsLeader;
        var paths = await Task.WhenAll(
            from member in members.All
            where member.Name != self.Node
            where asksAll || quorum.Leader == member.Name
            from address in RingAddresses.AddTo(member.Name, member.Addresses, snapshot)
            select ProbeAsync(member.Name, address, ct));
        var holes = paths.Where(path => path.Carries == false).DistinctBy(path => path.Address).ToList();
        // A network that carries only small calls is better than none.
        dialer.Avoid(holes.Where(hole => paths.Any(other => other.Node == hole.Node && other.Carries == true))
            .Select(hole => hole.Address));
        _found = holes.ToDictionary(hole => hole.Address, hole => hole.Node);
        Changed?.Invoke();
        return Interval;
    }

    private async Task<(string Node, string Address, bool? Carries)> ProbeAsync(
        string node, string address, CancellationToken ct)
    {
        bool? carries = false;
        for (var attempt = 0; attempt < Attempts && carries == false; attempt++)
        {
            carries = await dialer!.CarriesLargeFramesAsync(address, ct);
        }

        return (node, address, carries);
    }
}
