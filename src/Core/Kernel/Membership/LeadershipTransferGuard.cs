using Microkernel.Kernel.HostHealth;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Model;

namespace Microkernel.Kernel.Membership;

/// <summary>Transfers the leadership when <see cref="LeaderFitness"/> has advised it for some seconds.</summary>
internal sealed partial class LeadershipTransferGuard(
    IQuorum quorum, CoreHealthMonitor cores, NodeIdentity self, ILogger<LeadershipTransferGuard> logger) : Controller
{
    /// <summary>A driver that is swapped, or started again, is back within so many polls.</summary>
    private const int UnfitPollsMax = 5;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private int _unfit;

    public override void Watch(Triggers on) => on.Leadership();

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var successor = quorum is { IsLeader: true, HasQuorum: true }
            ? LeaderFitness.Successor(
                snapshot, self.Node, LeadershipTransfer.Candidates(snapshot, self.Node, quorum), cores.Of)
            : null;
        _unfit = successor is null ? 0 : _unfit + 1;
        if (_unfit > UnfitPollsMax && successor is { } better)
        {
            _unfit = 0;
            LogHandsOver(logger, better.Node, better.Reason);
            await LeadershipTransfer.RunAsync(snapshot, self.Node, quorum, ct, node => node.Name() == better.Node);
        }

        return quorum.IsLeader ? Interval : null;
    }

    [LoggerMessage(
        1640, LogLevel.Warning, "This node hands the leadership to {Successor}: {Reason}", EventName = "UnfitLeader")]
    private static partial void LogHandsOver(ILogger logger, string successor, string reason);
}
