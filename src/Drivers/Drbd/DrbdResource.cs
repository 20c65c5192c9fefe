using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Configuration;
using Microkernel.Drivers.Drbd.Kernel;
using Microkernel.Drivers.Drbd.Verification;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd;

/// <summary>A resource that runs on this node, and what was last seen of it.</summary>
/// <param name="name">Name of the resource in the cluster.</param>
/// <param name="node">Name of this node.</param>
/// <param name="spec">What is declared.</param>
internal sealed class DrbdResource(string name, string node, DrbdSpec spec)
{
    public const string SplitBrain = "MK-DRBD-SPLIT-BRAIN", Disconnected = "MK-DRBD-DISCONNECTED";
    public const string StandAlone = "MK-DRBD-STANDALONE", Diskless = "MK-DRBD-DISKLESS";

    private const string Misconfigured = "MK-DRBD-CONFIGURATION", Suspended = "MK-DRBD-SUSPENDED";

    /// <summary>Whether a look has shown that the peer has a copy, whatever <see cref="Nodes"/> say.</summary>
    private bool _hasMetPeer;

    public string Name => name;

    public string Node => node;

    public DrbdSpec Spec => spec;

    /// <summary>How it stood at the last look; null when the kernel did not have it.</summary>
    public DrbdState? Last
    {
        get;
        set
        {
            field = value;
            _hasMetPeer |= value?.ReachesADisk == true;
        }
    }

    /// <summary>Connections that a split brain keeps apart, as of the last look.</summary>
    public IReadOnlyList<DrbdConnection> SplitFrom { get; set; } = [];

    /// <summary>What the cluster knew of its nodes at the last operation.</summary>
    public IReadOnlyList<NodeFacts> Nodes { get; init; } = [];

    /// <summary>The volume that it replicates; null for a resource of drbd:resource.</summary>
    public RunningVolume? Volume { get; init; }

    /// <summary>What comparisons have found, as of the last look.</summary>
    public Finding Finding { get; set; }

    /// <summary>Whether its disk on this node had stopped answering at the last look.</summary>
    public bool DiskHangs { get; set; }

    /// <summary>Whether the volume lacked its first content when the last look began.</summary>
    public bool WasUnfilled { get; set; }

    /// <summary>Whether the volume lacked its copy when the last look began.</summary>
    public bool WasAllocating { get; set; }

    /// <summary>Whether it is a volume whose peer cannot have written to it, for lack of a copy.</summary>
    public bool PeerHasNoCopy => Volume?.Volume is { } volume
        && ((!_hasMetPeer && PeerCopy.Of(this).IsGone(volume))
            || (volume.CreatesAlone && WasUnfilled && Last is { IsBlankAndAlone: true }));

    /// <summary>Whether it waits for a peer that has lost its disk, and that knows this copy to be current.</summary>
    public bool IsVouchedFor => Last is { MayBeOld: true, IsConnected: false } && !_hasMetPeer
        && Volume?.Volume is { } volume && PeerCopy.Of(this).VouchesFor(volume) && !LaggingPeer.IsPeerAhead(this);

    /// <summary>Whether an administrator has just chosen this copy, whatever its peer had written.</summary>
    public bool IsKept { get; set; }

    /// <summary>Whether its <see cref="OutdatedRecord"/> existed at the last look.</summary>
    public bool WasOutdated { get; set; }

    /// <summary>A setting that puts the data at risk, as of the last look.</summary>
    public ResourceProblem? UnsafeSetting { get; set; }

    public int? PromotionScore =>
        Last is { } state && !IsHeldBack(state) && !MayBeOld(state) ? state.PromotionScore : null;

    /// <summary>The attribute "needs:", which keeps a host with a good copy in service.</summary>
    public string Needs => NeededHosts.ToList() is [_, ..] hosts ? $"1 1 {string.Join(' ', hosts)}" : "";

    private IEnumerable<string> NeededHosts => Last switch
    {
        _ when Finding == Finding.Suspect => OtherCopies,
        { IsUpToDate: false } state when !state.Disks.Any(disk => disk.IsClient) =>
            state.Replications.Where(peer => peer.IsCurrent).Select(peer => PeerName(peer.Peer)).Distinct(),
        // A host that has just returned has not started its copy yet, so it cannot ask for this one.
        { IsUpToDate: true } state when !state.Replications.Any(peer => peer.IsCurrent) && Volume is not null => [node],
        _ => [],
    };

    private IEnumerable<string> OtherCopies => spec.PeersOf(node).Where(peer => peer.HasDisk).Select(peer => peer.Node);

    private ResourceProblem? Mismatch => FindingPolicy.ProblemOf(Finding, name, node);

    /// <summary>Why it runs otherwise than declared; null when it does not.</summary>
    public string? Refusal { get; set; }

    /// <summary>Says what an operator has to see to; null when there is nothing.</summary>
    public string? Problem => Last is { } state && FaultOf(state) is { } fault ? $"{name}: {fault.Words}" : null;

    /// <summary>The same for the status, which also lists a connection that DRBD is trying to restore.</summary>
    public ResourceProblem? StatusProblem
    {
        get
        {
            if (Last is not { } state)
            {
                return null;
            }

            if (SplitFrom.Count > 0)
            {
                // In the same words on each side, so that the status says it once.
                var sides = SplitFrom.Select(one => PeerName(one.Peer)).Append(node).Order(StringComparer.Ordinal);
                return new(
                    SplitBrain,
                    $"{name} has a split brain: {string.Join(" and ", sides)} were written while apart, and no longer"
                        + " replicate.",
                    $"Compare the data, then say whose is kept: mkctl drbd resolve {name.Split(':')[0]} --keep NODE")
                { IsCritical = true };
            }

            var look = $"DRBD's view, on the host: drbdsetup status {spec.Name}";
            if (FaultOf(state) is { } fault)
            {
                return new(fault.Code, $"{name}: {fault.Words}. {Mismatch?.Message}".TrimEnd(), look)
                {
                    IsCritical = fault.Code != Disconnected || Mismatch is not null,
                };
            }

            if (Mismatch is { } mismatch)
            {
                return mismatch;
            }

            return state.Connections.Where(connection => !connection.IsConnected).ToList() is { Count: > 0 } missing
                ? new(
                    Disconnected, $"{name} does not replicate: it has no connection with {NamesOf(missing)}.",
                    $"Bring the peer back, or the network to it. {look}")
                : UnsafeSetting;
        }
    }

    /// <summary>Whether this copy may be promoted, and those of the peers that are online may not.</summary>
    public bool IsLastGoodCopy => PromotionScore is not null
        && Nodes.Where(facts => facts.Online && OtherCopies.Contains(facts.Name)).ToList() is [_, ..] peers
        && peers.TrueForAll(peer => !peer.Attributes.ContainsKey($"promotion:{name}"));

    /// <summary>Returns whether a finding keeps this copy from being promoted.</summary>
    public bool IsHeldBack(DrbdState state) => FindingPolicy.ForbidsPromotion(
        Finding, state,
        waits: !spec.SuspectTakesOver || Nodes.Any(facts => facts.Online && OtherCopies.Contains(facts.Name)));

    /// <summary>Returns whether a peer may have writes that this copy lacks.</summary>
    public bool MayBeOld(DrbdState state) => state.MayBeOld || LaggingPeer.IsThisNode(this, state);

    /// <summary>Returns whether this copy is whole, and counts only with a peer or an administrator's word.</summary>
    public bool AwaitsPeer(DrbdState state) => MayBeOld(state)
        || (spec.Hosts.Count == 2 && !state.IsConnected && state.Disks.Any(disk => disk.State == "Outdated"));

    /// <summary>Returns the name of the peer behind one of DRBD's numbers.</summary>
    public string PeerName(long id) => HostOf(id)?.Node ?? $"{id}";

    /// <summary>Returns what drbdadm calls the connection with a peer; with a single one, the resource.</summary>
    public string ConnectionName(DrbdConnection connection) =>
        spec.Hosts.Count == 2 ? spec.Name : $"{spec.Name}:{HostOf(connection.Peer)?.HostName ?? $"{connection.Peer}"}";

    /// <summary>
    /// Returns the peers that have a disk and are online, and whose data has not been compared with this node's.
    /// </summary>
    public IReadOnlyList<string> UnmetCopies(DrbdState state, IEnumerable<NodeFacts> nodes) =>
    [
        .. OtherCopies.Intersect(nodes.Where(facts => facts.Online && !PeerHasNoCopy).Select(facts => facts.Name))
            .Except(state.Replications.Where(peer => peer.IsAgreed).Select(peer => PeerName(peer.Peer))),
    ];

    private DrbdHost? HostOf(long id) =>
        // DRBD 8.4 has one peer, and calls it 0.
        spec.Hosts.Count == 2 ? spec.PeersOf(node).First() : spec.Hosts.FirstOrDefault(host => host.Id == id);

    private (string Code, string Words)? FaultOf(DrbdState state)
    {
        if (Refusal is not null)
        {
            return (Misconfigured, $"it does not run as declared: {Refusal}");
        }

        if (SplitFrom.Count > 0)
        {
            return (SplitBrain,
                $"split brain: {node} and {NamesOf(SplitFrom)} were both written while apart, and no longer talk. Compare"
                + $" the data, then say whose is kept: mkctl drbd resolve {name.Split(':')[0]} --keep NODE");
        }

        if (DiskHangs)
        {
            return (Suspended, $"I/O waits: the disk in {node} has stopped answering, and has not failed either");
        }

        if (LaggingPeer.HasLostNewerDisk(this, state))
        {
            return (Diskless,
                $"{node} has lost its disk, which has writes that the other copy lacks. A new disk would give those up."
                + $" If the old one can be brought back: drbdadm attach {spec.Name}");
        }

        if (state.StandingAlone.ToList() is { Count: > 0 } alone)
        {
            return (StandAlone,
                $"{node} does not replicate with {NamesOf(alone)}: the connection was ended by an operator, or refused as"
                + $" the kernel's log says. To restore it: drbdadm connect {ConnectionName(alone[0])}");
        }

        if (state.IsNewEverywhere && spec.InitialSource is null && Volume is null)
        {
            return (Misconfigured,
                "all disks are new and none counts yet: name the node whose disk does as initial-source");
        }

        var missing = state.Connections.Where(connection => !connection.IsConnected).ToList();
        var isPeerDiskless = state.Replications.Any(peer => peer.PeerDisk == "Diskless");
        if (AwaitsPeer(state) && (missing.Count > 0 || isPeerDiskless))
        {
            var command = Volume is null ? $"drbd resolve {name.Split(':')[0]}" : $"pool resolve {Volume.Volume.Pool}";
            var wayOut = UnmetCopies(state, Nodes).Count > 0
                ? ""
                : $". Only if that is lost for good: mkctl {command} --keep {node}";
            var awaited = missing.Count > 0 ? NamesOf(missing) : $"the disk of {NamesOf(state.Connections)}";
            return (Disconnected,
                $"{node} is not promoted until it has met {awaited}, whose data may be newer{wayOut}");
        }

        var suspended = IoSuspendReason.Describe(
            state.SuspendedFor, spec.Name, [.. missing.Select(peer => PeerName(peer.Peer))],
            [.. missing.Select(peer => HostOf(peer.Peer)).Where(host => host is { HasDisk: true })
                .Select(host => host!.Node)]);
        if (suspended is not null)
        {
            return (Suspended, suspended);
        }

        var remedy = Volume is null
            ? $"drbdadm adjust {spec.Name}"
            : $"mkctl pool replace {Volume.Volume.Pool} {node}=DISK";
        return state.Disks.Any(disk => disk.IsLost)
            ? (Diskless,
                $"{node} has lost its disk and depends on that of its peer: replace it, then {remedy}")
            : null;
    }

    private string NamesOf(IEnumerable<DrbdConnection> connections) =>
        string.Join(", ", connections.Select(connection => PeerName(connection.Peer)));
}
