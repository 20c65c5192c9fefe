using Grpc.Core;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Makes this node leave gracefully when its Node object asks for it: once it runs nothing, and another node leads or
/// none is left, it records that it has left, and is not fenced.
/// </summary>
internal sealed partial class GracefulLeave(
    IQuorum quorum, LocalResources local, PendingLeave pending, NodeIdentity self, TimeProvider time,
    ILogger<GracefulLeave> logger) : Controller, IReportSource
{
    /// <summary>What was dispatched before the leader knew of the request has begun by then, and shows.</summary>
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(1);

    private long? _emptySince;
    private Shutdown _shutdown;
    private bool _isStoppedWithAll;

    /// <summary><see cref="HasLeft"/> or the announcement has changed.</summary>
    public event Action? Changed;

    /// <summary>Whether this node runs nothing and will start nothing until it joins again.</summary>
    public bool HasLeft { get; private set; }

    public void AddTo(NodeReport report)
    {
        report.Left = HasLeft;
        report.Shutdown = _shutdown;
        report.StoppedWithAll = _isStoppedWithAll;
    }

    /// <summary>Reports how this host is about to go, for as long as the node is to leave.</summary>
    public void Announce(Shutdown shutdown)
    {
        if (_shutdown != shutdown)
        {
            _shutdown = shutdown;
            Changed?.Invoke();
        }
    }

    public override TimeSpan RetryInterval => Quiet;

    public override void Watch(Triggers on)
    {
        on.Quorum().While(now => IsWantedOf(now, self.Node));
        local.Changed += Wake;
    }

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        if (!IsWantedOf(pending.Snapshot, self.Node))
        {
            Announce(Shutdown.Unspecified);
        }

        NoteStopOfAll(snapshot);
        if (!IsWantedOf(snapshot, self.Node) || local.MaybeActive().Count > 0 || GroupsOf(snapshot, self.Node).Any()
            || (!HasLeft && !IsProbed(snapshot)))
        {
            _emptySince = null;
            Become(left: false);
            return null;
        }

        _emptySince ??= time.GetTimestamp();
        var wait = Quiet - time.GetElapsedTime(_emptySince.Value);
        if (wait > TimeSpan.Zero)
        {
            return wait;
        }

        // A leader must hear the others: it is a member until another one leads.
        var successor = LeadershipTransfer.Candidates(snapshot, self.Node, quorum).FirstOrDefault();
        Become(left: !quorum.IsLeader || successor is null);
        if (!HasLeft && successor is { Node.Leave: false })
        {
            await LeadershipTransfer.RunAsync(snapshot, self.Node, quorum, ct);
        }

        return HasLeft ? null : Quiet;
    }

    /// <summary>Whether a node is to leave.</summary>
    public static bool IsWantedOf(ClusterSnapshot snapshot, string node) =>
        snapshot.Find(Object.SpecOneofCase.Node, node)?.Node.Leave ?? false;

    /// <summary>
    /// Groups that a node's drivers belong to: it has something in common with others, as locks, and cannot just go.
    /// </summary>
    public static IEnumerable<string> GroupsOf(ClusterSnapshot snapshot, string node) => snapshot.Groups
        .Where(group => group.Value.Members.Any(member => member.Node == node))
        .Select(group => group.Key).Order(StringComparer.Ordinal);

    /// <summary>A node does not count as empty while the state of a resource on it is unknown.</summary>
    private bool IsProbed(ClusterSnapshot snapshot) => snapshot.Members.GetValueOrDefault(self.Node) is { } member
        && (member.State == MemberState.Offline
            || (member.Incarnation == self.Incarnation && !Claims.UnknownOn(snapshot, self.Node).Any()));

    /// <summary>One transaction has changed all Nodes, which shows only until one of them is changed again.</summary>
    private void NoteStopOfAll(ClusterSnapshot snapshot)
    {
        var nodes = snapshot.OfKind(Object.SpecOneofCase.Node).ToList();
        var isStopped = nodes.TrueForAll(node => node.Node.Leave)
            && (_isStoppedWithAll || nodes.DistinctBy(node => node.Metadata.Revision).Count() == 1);
        if (isStopped != _isStoppedWithAll)
        {
            _isStoppedWithAll = isStopped;
            Changed?.Invoke();
        }
    }

    private void Become(bool left)
    {
        if (HasLeft == left)
        {
            return;
        }

        HasLeft = left;
        LogChanged(logger, left ? "has left: it runs nothing" : "joins");
        Changed?.Invoke();
    }

    [LoggerMessage(1630, LogLevel.Information, "This node {What}", EventName = "DepartureChanged")]
    private static partial void LogChanged(ILogger logger, string what);
}
