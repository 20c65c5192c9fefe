using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Kernel.Arbitration;

/// <summary>
/// On the leader, enables and disables the use of the arbiter, in the steps that <see cref="ArbiterPolicy"/> decides.
/// </summary>
internal sealed partial class ArbiterController : RetryingService
{
    private readonly IQuorum _quorum;
    private readonly ClusterTracker _tracker;
    private readonly StateWriter _writer;
    private readonly NodeIdentity _self;
    private readonly EventRecorder _events;
    private readonly ILogger<ArbiterController> _logger;
    private readonly Signal _signal = new();

    public ArbiterController(
        IQuorum quorum, ClusterTracker tracker, StateWriter writer, NodeIdentity self, EventRecorder events,
        TimeProvider time,
        ILogger<ArbiterController> logger)
        : base(time, TimeSpan.FromMilliseconds(500))
    {
        (_quorum, _tracker, _writer, _self, _events, _logger) = (quorum, tracker, writer, self, events, logger);
        quorum.Changed += Wake;
        tracker.Changed += Wake;
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        var snapshot = _tracker.Current;
        string[] nodes = _quorum.Pair is { BothVote: true } pair ? [_self.Node, pair.Other] : [];
        var next = _quorum is not { IsLeader: true, HasQuorum: true } ? null
            : nodes.Length > 0 ? ArbiterPolicy.Next(snapshot, nodes)
            // The next voter beside this node learns of it before that.
            : snapshot.Arbiter.Use != ArbiterUse.Unspecified
                ? ArbiterPolicy.Step(snapshot.Arbiter, ArbiterUse.Unspecified)
            : null;
        if (next is null)
        {
            await _signal.WaitAsync(Timeout.InfiniteTimeSpan, Time, ct);
            return;
        }
        var revision = await _writer.TryAsync(
            [StateWriter.AtRevision(StateKeys.Arbiter, snapshot.ArbiterRevision)],
            [StateWriter.Put(StateKeys.Arbiter, next)], ct);
        await _tracker.WaitForAsync(revision ?? snapshot.Revision + 1, ct);
        if (revision is null || nodes.Length == 0 || next.Use == ArbiterUse.Changing
            || ArbiterPolicy.DeviceOf(snapshot) is not { } device)
        {
            return;
        }

        _events.Record(next.Use == ArbiterUse.InUse
            ? EventFactory.About(
                "FenceDevice", device.Name(), "ArbiterInUse", Severity.Info, $"arbiter {device.Name()} is in use")
            : EventFactory.About("FenceDevice", device.Name(), "ArbiterSuspended", Severity.Warning,
                $"arbiter {device.Name()} is not in use: {ArbiterPolicy.SwitchedOff(snapshot, nodes) ?? ArbiterPolicy.Fault(snapshot, nodes)}"));
    }

    protected override void Report(Exception failure) => LogFailed(_logger, failure.Message);

    private void Wake()
    {
        if (_tracker.Current.ArbiterRevision != 0)
        {
            _signal.Set();
        }
    }

    [LoggerMessage(1553, LogLevel.Information, "The use of the arbiter was not changed: {Reason}", EventName =
        "ArbiterUseUnchanged")]
    private static partial void LogFailed(ILogger logger, string reason);
}
