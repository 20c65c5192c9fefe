using System.Net;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Fencing;

/// <summary>What one of two nodes finds at the addresses of the other, silent one.</summary>
internal enum RivalSign
{
    /// <summary>It may be alive, and about to fence this node.</summary>
    None,

    /// <summary>Its kernel answers and its core does not, so it hears this node as soon as it runs again.</summary>
    Frozen,

    /// <summary>It answers ARP on no ring, although this node has a link. It may be alive all the same.</summary>
    Gone,
}

/// <summary>Looks for the evidence that shortens the wait of one of two nodes (ADR 0011).</summary>
internal sealed class RivalProbe(IHostProbe host, MemberDirectory members, PeerTable peers, NodeIdentity self)
    : Controller, IReportSource
{
    private const int DefaultPort = 7400;

    private bool _asksArp;

    public event Action? Changed;

    /// <summary>Both nodes must agree on this, so it is decided while they can talk.</summary>
    public static bool UsesArp(ClusterSnapshot snapshot) =>
        snapshot.Reports.Count == 2 && snapshot.Reports.Values.All(report => report.AsksArp);

    public void AddTo(NodeReport report) => report.AsksArp = _asksArp;

    public override void Watch(Triggers on) => on.Change(now => (now.Objects, now.Members));

    public override Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (SharesRingWithDevices(snapshot) != _asksArp)
        {
            _asksArp = !_asksArp;
            Changed?.Invoke();
        }

        return Task.FromResult<TimeSpan?>(null);
    }

    public async Task<RivalSign> ProbeAsync(
        ClusterSnapshot snapshot, string node, TimeSpan timeout, CancellationToken ct)
    {
        var frozen = Task.WhenAll(
            from address in RingAddressesOf(snapshot, node)
            from port in (members.Find(node)?.Addresses ?? []).Select(PortOf).Distinct().DefaultIfEmpty(DefaultPort)
            select host.IsFrozenAsync(new IPEndPoint(address, port), timeout, ct));
        var answers = Task.WhenAll(
            from address in UsesArp(snapshot) ? RingAddressesOf(snapshot, node) : []
            select host.AnswersArpAsync(address, timeout, ct));
        await Task.WhenAll(frozen, answers);

        return (await frozen).Contains(true) ? RivalSign.Frozen
            : !UsesArp(snapshot) || (await answers).Contains(true) || HasLostLastLink(snapshot, node) ? RivalSign.None
            : RivalSign.Gone;
    }

    private bool HasLostLastLink(ClusterSnapshot snapshot, string node)
    {
        var heard = peers.Find(node)?.Change.Rings.Where(ring => ring.Silence is not null).ToList() ?? [];
        var own = Parse(
            from ring in heard
            where heard.TrueForAll(other => (ring.Silence - other.Silence).ToTimeSpan() < snapshot.Cluster.Tolerance)
            from member in snapshot.Find(V1.Object.SpecOneofCase.Ring, ring.Ring)?.Ring.Addresses ?? []
            where member.Node == self.Node
            select member.Address).ToList();
        return own.Count > 0 && !own.Exists(host.HasCarrier);
    }

    private bool SharesRingWithDevices(ClusterSnapshot snapshot)
    {
        if (snapshot.Members.Keys.Except([self.Node]).ToList() is not [var other])
        {
            return false;
        }

        var own = Parse(PowerDevices.AddressesOf(snapshot, self.Node)).ToList();
        var others = Parse(PowerDevices.AddressesOf(snapshot, other)).ToList();
        return own.Count > 0 && others.Count > 0
            && RingAddressesOf(snapshot, other).Any(ring => host.CanAskArp([ring, .. own, .. others]));
    }

    private static IEnumerable<IPAddress> RingAddressesOf(ClusterSnapshot snapshot, string node) => Parse(
        from ring in snapshot.OfKind(V1.Object.SpecOneofCase.Ring)
        from member in ring.Ring.Addresses
        where member.Node == node
        select member.Address);

    private static int PortOf(string address) =>
        ushort.TryParse(address.Split(':')[^1], out var port) ? port : DefaultPort;

    private static IEnumerable<IPAddress> Parse(IEnumerable<string> texts) =>
        texts.Select(text => IPAddress.TryParse(text, out var address) ? address : null).OfType<IPAddress>();
}
