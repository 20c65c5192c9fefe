using Microkernel.Kernel.HostHealth;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Membership;

/// <summary>Transfers the leadership when <see cref="LeaderFitness"/> has advised it for some seconds.</summary>
internal sealed partial class LeadershipTransferGuard(
    IQuorum quorum, ClusterTracker tracker, CoreHealthMonitor cores, NodeIdentity self, TimeProvider time,
    ILogger<LeadershipTransferGuard> logger)
    : RetryingService(time, Interval)
{
    /// <summary>A driver that is swapped, or started again, is back within so many looks.</summary>
    private const int Looks = 5;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly Signal _changed = new();
    private int _unfit;

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        quorum.Changed += _changed.Set;
        return base.ExecuteAsync(stoppingToken);
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        while (!quorum.IsLeader)
        {
            _unfit = 0;
            await _changed.WaitAsync(Timeout.InfiniteTimeSpan, Time, ct);
        }

        await Task.Delay(Interval, Time, ct);
        var snapshot = tracker.Current;
        var successor = quorum is { IsLeader: true, HasQuorum: true }
            ? LeaderFitness.Successor(
                snapshot, self.Node, LeadershipTransfer.Candidates(snapshot, self.Node, quorum), cores.Of)
            : null;
        _unfit = successor is null ? 0 : _unfit + 1;
        if (_unfit <= Looks || successor is not var (candidate, reason))
        {
            return;
        }

        _unfit = 0;
        LogHandsOver(logger, candidate, reason);
        await quorum.HandOverAsync(candidate, ct);
    }

    protected override void Report(Exception failure) => LogStays(logger, failure.Message);

    [LoggerMessage(
        1640, LogLevel.Warning, "This node hands the leadership to {Heir}: {Reason}", EventName = "UnfitLeader")]
    private static partial void LogHandsOver(ILogger logger, string heir, string reason);

    [LoggerMessage(
        1641, LogLevel.Warning, "The leadership was not handed over: {Reason}", EventName = "UnfitLeaderStays")]
    private static partial void LogStays(ILogger logger, string reason);
}
