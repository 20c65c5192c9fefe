using Microkernel.Api.Calls;
using Microkernel.Consensus;
using Microkernel.Consensus.Transport;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.State;
using Microkernel.Raft.V1;

namespace Microkernel.Core.Hosting;

/// <summary>
/// Wraps Raft's transport: records which members answer and which are refused, also tries their ring addresses, and
/// calls only the latest member of a node that has rejoined.
/// </summary>
internal sealed class ContactTrackingTransport(
    IRaftTransport inner, LastContactTracker lastContact, RefusedMembers refused, ClusterMember self) : IRaftTransport
{
    private readonly Lock _lock = new();
    private IReadOnlyCollection<RaftPeer> _peers = [];
    private volatile HashSet<ulong> _ids = [];
    private ClusterSnapshot _rings = ClusterSnapshot.Empty;

    public void Start(IRaftReceiver receiver) => inner.Start(new Receiver(lastContact, refused, Meet, receiver));

    public void SetPeers(IReadOnlyCollection<RaftPeer> peers)
    {
        lock (_lock)
        {
            _peers = Latest(peers);
            _ids = [.. _peers.Select(peer => peer.Id)];
            refused.Retain(_ids);
            inner.SetPeers([.. _peers.Select(
                peer => peer with { Addresses = RingAddresses.AddTo(peer.Name, peer.Addresses, _rings) })]);
        }
    }

    /// <summary>Takes the rings of a snapshot.</summary>
    public void Follow(ClusterSnapshot snapshot)
    {
        lock (_lock)
        {
            if (_rings.ObjectsRevision == snapshot.ObjectsRevision)
            {
                return;
            }

            _rings =
                ClusterSnapshot.Empty with { Objects = snapshot.Objects, ObjectsRevision = snapshot.ObjectsRevision };
            SetPeers(_peers);
        }
    }

    public void Send(Message message) => inner.Send(message);

    public Task SendSnapshotAsync(Message notice, ISnapshotSource source, CancellationToken cancellationToken) =>
        inner.SendSnapshotAsync(notice, source, cancellationToken);

    public ValueTask DisposeAsync() => inner.DisposeAsync();

    /// <summary>Settings, and a log that is behind, name earlier members at the addresses of later ones.</summary>
    private List<RaftPeer> Latest(IEnumerable<RaftPeer> peers) =>
    [
        .. peers.GroupBy(peer => (peer.Name, Number: peer.Name.Length > 0 ? ClusterMember.NumberOf(peer.Id) : peer.Id))
            .Where(node => node.Key != (self.Name, self.Number))
            .Select(node => node.OrderByDescending(peer => peer.Id).ToList())
            .Select(all => all[0] with { Addresses = [.. all.SelectMany(peer => peer.Addresses).Distinct()] }),
    ];

    /// <summary>A node may have rejoined while this one was off, and lead now: it has to be answered.</summary>
    private void Meet(ulong id)
    {
        if (_ids.Contains(id))
        {
            return;
        }

        lock (_lock)
        {
            if (_peers.FirstOrDefault(peer => peer.Name.Length > 0 && peer.Id < id
                && ClusterMember.NumberOf(peer.Id) == ClusterMember.NumberOf(id)) is { } earlier)
            {
                SetPeers([.. _peers, earlier with { Id = id }]);
            }
        }
    }

    private sealed class Receiver(
        LastContactTracker lastContact, RefusedMembers refused, Action<ulong> meet, IRaftReceiver member)
        : IRaftReceiver
    {
        public string ClusterId => member.ClusterId;

        public ulong MemberId => member.MemberId;

        public ulong StorageId => member.StorageId;

        public string? RefusalOf(ulong memberId, ulong storageId)
        {
            var refusal = member.RefusalOf(memberId, storageId);
            refused.Note(memberId, refusal is not null);
            return refusal;
        }

        public void ReportRefused(ulong byMemberId, string reason) => member.ReportRefused(byMemberId, reason);

        public void Receive(Message message)
        {
            meet(message.From);
            lastContact.Note(message);
            member.Receive(message);
        }

        public void ReportUnreachable(ulong memberId) => member.ReportUnreachable(memberId);

        public void ReportDisconnected(ulong memberId) => member.ReportDisconnected(memberId);

        public ISnapshotSink OpenSnapshotSink(SnapshotMetadata metadata, ulong sizeBytes, uint checksum) =>
            member.OpenSnapshotSink(metadata, sizeBytes, checksum);
    }
}
