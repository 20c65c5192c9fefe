using Grpc.Core;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Makes this node leave gracefully when its Node object asks for it: once it runs nothing, and another node leads or
/// none is left, it records that it has left, and is not fenced.
/// </summary>
internal sealed partial class GracefulLeave : BackgroundService, IReportSource
{
    /// <summary>What was dispatched before the leader knew of the request has begun by then, and shows.</summary>
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(1);

    private readonly IQuorum _quorum;
    private readonly ClusterTracker _tracker;
    private readonly LocalResources _local;
    private readonly NodeIdentity _self;
    private readonly TimeProvider _time;
    private readonly ILogger<GracefulLeave> _logger;
    private readonly Signal _signal = new();

    public GracefulLeave(
        IQuorum quorum, ClusterTracker tracker, LocalResources local, NodeIdentity self, TimeProvider time,
        ILogger<GracefulLeave> logger)
    {
        (_quorum, _tracker, _local, _self, _time, _logger) = (quorum, tracker, local, self, time, logger);
        _quorum.Changed += _signal.Set;
        _tracker.FollowWhile(now => IsWantedOf(now, self.Node), _signal.Set);
        _local.Changed += _signal.Set;
    }

    /// <summary><see cref="HasLeft"/> changed.</summary>
    public event Action? Changed;

    /// <summary>Whether this node runs nothing and will start nothing until it joins again.</summary>
    public bool HasLeft { get; private set; }

    public void AddTo(NodeReport report) => report.Left = HasLeft;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        long? quietSince = null;
        try
        {
            while (true)
            {
                var wait = Timeout.InfiniteTimeSpan;
                if (!IsWanted() || _local.MaybeActive().Count > 0 || GroupsOf(_tracker.Current, _self.Node).Any()
                    || (!HasLeft && !IsProbed(_tracker.Current)))
                {
                    quietSince = null;
                    Become(left: false);
                }
                else if (!HasLeft || _quorum.IsLeader)
                {
                    quietSince ??= _time.GetTimestamp();
                    wait = Quiet - _time.GetElapsedTime(quietSince.Value);
                    if (wait <= TimeSpan.Zero)
                    {
                        wait = await TryLeaveAsync(stoppingToken) ? Timeout.InfiniteTimeSpan : Quiet;
                    }
                }
                await _signal.WaitAsync(wait, _time, stoppingToken);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The core stops; what was said of this node stays true.
        }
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

    private bool IsWanted() => IsWantedOf(_tracker.Current, _self.Node);

    /// <summary>A node does not count as empty while the state of a resource on it is unknown.</summary>
    private bool IsProbed(ClusterSnapshot snapshot) => snapshot.Members.GetValueOrDefault(_self.Node) is { } member
        && (member.State == MemberState.Offline
            || (member.Incarnation == _self.Incarnation && !Claims.UnknownOn(snapshot, _self.Node).Any()));

    private async Task<bool> TryLeaveAsync(CancellationToken ct)
    {
        var successor = LeadershipTransfer.Candidates(_tracker.Current, _self.Node, _quorum).FirstOrDefault();
        if (!_quorum.IsLeader || successor is null)
        {
            Become(left: true);
            return true;
        }
        // A leader must hear the others: it is a member until another one leads.
        Become(left: false);
        try
        {
            if (!successor.Node.Leave)
            {
                await _quorum.HandOverAsync(successor.Name(), ct);
            }
        }
        catch (RpcException e)
        {
            LogStays(_logger, e.Status.Detail);
        }
        return false;
    }

    private void Become(bool left)
    {
        if (HasLeft == left)
        {
            return;
        }

        HasLeft = left;
        LogChanged(_logger, left ? "has left: it runs nothing" : "joins");
        Changed?.Invoke();
    }
}
