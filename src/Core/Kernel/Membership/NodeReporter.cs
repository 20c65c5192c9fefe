using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// Keeps this node's report in the store: which incarnation of the core acts, and which drivers it has.
/// </summary>
internal sealed partial class NodeReporter : RetryingService
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    private readonly IReportSource[] _sources;
    private readonly ClusterTracker _tracker;
    private readonly StateWriter _writer;
    private readonly NodeIdentity _self;
    private readonly TimeProvider _time;
    private readonly ILogger<NodeReporter> _logger;
    private readonly Signal _signal = new();

    // Of the report that was written last.
    private long _revision = long.MaxValue;
    private NodeReport? _written;

    public NodeReporter(
        IEnumerable<IReportSource> sources, ClusterTracker tracker, StateWriter writer, NodeIdentity self,
        TimeProvider time,
        ILogger<NodeReporter> logger)
        : base(time, RetryInterval)
    {
        _sources = [.. sources];
        (_tracker, _writer, _self, _time, _logger) = (tracker, writer, self, time, logger);
        foreach (var source in _sources)
        {
            source.Changed += _signal.Set;
        }

        _tracker.FollowWhile(_ => IsForgotten, _signal.Set);
    }

    /// <summary>
    /// Whether the report was taken out of the store, as a new leader does after a blackout to learn who is there; not
    /// where the node itself was taken out of the cluster.
    /// </summary>
    private bool IsForgotten => _tracker.Current is var now && now.Revision >= Volatile.Read(ref _revision) &&
        !now.Reports.ContainsKey(_self.Node) && now.Find(Object.SpecOneofCase.Node, _self.Node) is not null;

    /// <summary>What this node says of itself now.</summary>
    public NodeReport Build()
    {
        var report = new NodeReport
        {
            Incarnation = _self.Incarnation,
            CoreEpoch = _self.CoreEpoch,
            Version = _self.Version,
            BootId = _self.BootId,
            Refreshes = true,
            Renames = true,
            Restarts = true,
            LimitsVoters = true,
            Rejoins = true,
            KeepsClaims = true,
        };
        foreach (var source in _sources)
        {
            source.AddTo(report);
        }

        return report;
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        var report = Build();
        if (report.Equals(_written) && !IsForgotten)
        {
            await _signal.WaitAsync(Timeout.InfiniteTimeSpan, _time, ct);
            return;
        }
        // It may be taken out again before its revision is known here, so that the next turn looks once more.
        Volatile.Write(ref _revision, await _writer.PutAsync(StateKeys.Report(_self.Node), report, ct));
        _written = report;
    }

    protected override void Report(Exception failure) => LogUnwritten(_logger, failure.Message);
}
