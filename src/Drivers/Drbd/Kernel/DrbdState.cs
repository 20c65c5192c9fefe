using System.Globalization;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Drbd.Kernel;

/// <summary>How one resource stands on this node, in DRBD's own words.</summary>
/// <param name="Role"><c>Primary</c> or <c>Secondary</c>.</param>
/// <param name="SuspendedFor">Why I/O waits: <c>user</c>, <c>no-data</c>, <c>fencing</c>, <c>quorum</c>; empty when it
/// does not.</param>
/// <param name="Disks">The disks of this node.</param>
/// <param name="Connections">The connections with its peers.</param>
/// <param name="Replications">What the peers have.</param>
internal sealed record DrbdState(
    string Role, IReadOnlyList<string> SuspendedFor, IReadOnlyList<DrbdDisk> Disks,
    IReadOnlyList<DrbdConnection> Connections, IReadOnlyList<DrbdReplication> Replications)
{
    /// <summary>
    /// Scores for promotion: data that is surely the newest; that may be, once the peer is fenced; a primary that is
    /// better elsewhere, but no reason to interrupt it where that cannot be.
    /// </summary>
    private const int Newest = 10000, NewestAlone = 1000, LastResort = 1;

    public bool IsPrimary => Role == "Primary";

    /// <summary>Connections that DRBD does not try to restore.</summary>
    public IEnumerable<DrbdConnection> StandingAlone => Connections.Where(connection => connection.IsStandingAlone);

    /// <summary>
    /// Whether all sides are connected and none has any data yet. A node without a disk has no say in it.
    /// </summary>
    public bool IsNewEverywhere => Disks.Count > 0 && Replications.Any(peer => !peer.IsClient)
        && Disks.All(disk => disk.State == "Inconsistent")
        && Replications.All(peer => peer.State == "Established" && (peer.IsClient || peer.PeerDisk == "Inconsistent"));

    /// <summary>Whether it has no complete data, and reaches no other disk.</summary>
    public bool IsBlankAndAlone => Disks.Count > 0 && Disks.All(disk => disk.State == "Inconsistent") && !ReachesADisk;

    public bool ReachesADisk => Replications.Any(peer => peer.IsAgreed && peer.PeerDisk != "Diskless");

    /// <summary>
    /// Whether it has met no peer since its start, and one may have written on without it. Promoted, it would have that
    /// peer fenced and continue with old data.
    /// </summary>
    public bool MayBeOld => !IsPrimary && Disks.Any(disk => disk.State == "Consistent");

    public long SizeBytes => Disks.Sum(disk => disk.SizeBytes);

    public bool IsUpToDate => Disks.All(disk => disk.State == "UpToDate");

    public bool IsComparing => Replications.Any(peer => peer.IsComparison);

    /// <summary>Whether all copies are connected and idle, and DRBD knows of no difference.</summary>
    public bool IsInSync => IsUpToDate && Replications.Any(peer => !peer.IsClient)
        && Replications.All(peer =>
            peer.IsClient || peer is { State: "Established", IsCurrent: true, OutOfSyncBytes: 0 });

    /// <summary>
    /// Whether DRBD has marked blocks that it does not synchronize, as a comparison leaves them. While there is a
    /// primary, only differences from it count: two secondaries of DRBD 9 get each write at different times.
    /// </summary>
    public bool CopiesDiffer => IsUpToDate && Replications.Any(peer =>
        peer is { IsCurrent: true, OutOfSyncBytes: > 0 } && (peer.State == "Established" || peer.IsComparison)
        && (IsPrimary || Connections.All(other => other.Peer == peer.Peer || other.PeerRole != "Primary")));

    public ResourceState ResourceState => IsPrimary ? ResourceState.Promoted : ResourceState.Started;

    /// <summary>How good it would be to promote it here; null: it must not be.</summary>
    public int? PromotionScore
    {
        get
        {
            if (Disks.Count == 0)
            {
                return null;
            }

            // Too few peers are reached: DRBD refuses to promote it, and holds the I/O of a primary back.
            if (Disks.Any(disk => !disk.HasQuorum))
            {
                return IsPrimary ? LastResort : null;
            }

            if (IsUpToDate)
            {
                return IsConnected || IsPrimary ? Newest : NewestAlone;
            }

            // It works by way of a peer's disk.
            return IsPrimary && Replications.Any(peer => peer.PeerDisk == "UpToDate") ? LastResort : null;
        }
    }

    /// <summary>Whether a peer is connected that has a disk.</summary>
    public bool IsConnected => Connections.Any(connection => connection.IsConnected
        && !Replications.Any(peer => peer.Peer == connection.Peer && peer.IsClient));

    /// <summary>Says it in one line for people.</summary>
    public override string ToString()
    {
        var disks = string.Join(
            ", ", Disks.Select(disk => disk.IsClient ? "no disk of its own" : disk.State).Distinct());
        var peers = Connections.Select(connection => connection.State)
            .Concat(Replications.Where(peer => peer.IsSynchronizing).Select(peer => peer.ToString())).Distinct();
        var suspended = SuspendedFor.Count > 0 ? $"; I/O waits: {string.Join(", ", SuspendedFor)}" : "";
        return $"{Role}, {disks}; {string.Join(", ", peers)}{suspended}";
    }
}

/// <summary>A disk of this node.</summary>
internal sealed record DrbdDisk(long Volume, string State, long SizeBytes)
{
    /// <summary>Whether the node is meant to have none, as one that only votes (DRBD 9).</summary>
    public bool IsClient { get; init; }

    /// <summary>Whether enough peers are reached; always, without a quorum (DRBD 9).</summary>
    public bool HasQuorum { get; init; } = true;

    /// <summary>Requests that have been passed to it, and have not ended.</summary>
    public long PendingRequests { get; init; }

    /// <summary>What it has read and written so far.</summary>
    public long TransferredKiB { get; init; }

    /// <summary>Whether a disk that was there is lost.</summary>
    public bool IsLost => State is "Diskless" or "Failed" && !IsClient;
}

/// <summary>The connection with a peer; 8.4 numbers its only one 0.</summary>
/// <param name="Peer">DRBD's number for the peer.</param>
/// <param name="State">As <c>Connected</c>.</param>
/// <param name="PeerRole">Role of the peer.</param>
internal sealed record DrbdConnection(long Peer, string State, string PeerRole)
{
    public bool IsConnected => State == "Connected";

    /// <summary>
    /// Whether DRBD does not try to restore it: after a split brain, a refusal or an operator's disconnect.
    /// </summary>
    public bool IsStandingAlone => State == "StandAlone";
}

/// <summary>What a peer has of a volume.</summary>
internal sealed record DrbdReplication(
    long Peer, long Volume, string State, string PeerDisk, long OutOfSyncBytes, long SizeBytes)
{
    /// <summary>Whether the peer is meant to have no disk (DRBD 9).</summary>
    public bool IsClient { get; init; }

    /// <summary>Whether both have compared what they have, and agreed.</summary>
    public bool IsAgreed => State is not ("Off" or "Unknown");

    /// <summary>Whether disks are being made equal, or compared.</summary>
    public bool IsSynchronizing => State.Contains("Sync", StringComparison.Ordinal) || IsComparison;

    /// <summary>Whether the disk of this node takes over what the peer has.</summary>
    public bool IsBroughtUpToDate => State is "SyncTarget" or "PausedSyncT";

    /// <summary>Whether that waits, as for another disk.</summary>
    public bool IsPaused => State.StartsWith("Paused", StringComparison.Ordinal);

    public bool IsCurrent => PeerDisk == "UpToDate";

    public bool IsBehind => PeerDisk is "Inconsistent" or "Outdated" or "Diskless";

    public bool IsComparison => State.StartsWith("Verify", StringComparison.Ordinal);

    public override string ToString()
    {
        // DRBD does not say here how far a comparison is.
        if (IsComparison)
        {
            return State;
        }

        var share = SizeBytes == 0 ? 0 : 1 - ((double)OutOfSyncBytes / SizeBytes);
        return string.Create(CultureInfo.InvariantCulture, $"{State} {Math.Floor(share * 100)} %");
    }
}
