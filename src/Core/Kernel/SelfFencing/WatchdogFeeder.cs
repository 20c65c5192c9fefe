using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.SelfFencing;

/// <summary>
/// Feeds this node's watchdog while the node may keep running. It is armed with the first grant or lease, never before:
/// after a core has died, the one that follows must not prolong the time that the cluster counts on.
/// </summary>
internal sealed partial class WatchdogFeeder : IHostedLifecycleService, IReportSource, IDisposable
{
    private readonly Func<IWatchdogDevice> _open;
    private readonly GrantRenewer _grants;
    private readonly ILeaseHolder _lease;
    private readonly LocalResources _local;
    private readonly ClusterTracker _tracker;
    private readonly IQuorum _quorum;
    private readonly SelfFenceNote _note;
    private readonly NodeIdentity _self;
    private readonly EventRecorder _events;
    private readonly TimeProvider _time;
    private readonly ILogger<WatchdogFeeder> _logger;
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private bool _wasFed = true;
    private bool _isFailing;
    private bool _disposed;
    private Thread? _thread;
    private volatile IWatchdogDevice? _device;
    private volatile WatchdogReport? _report;

    public WatchdogFeeder(
        CoreOptions options, Func<IWatchdogDevice> open, GrantRenewer grants, ILeaseHolder lease, LocalResources local,
        ClusterTracker tracker, IQuorum quorum, SelfFenceNote note, NodeIdentity self, EventRecorder events,
        TimeProvider time,
        ILogger<WatchdogFeeder> logger)
    {
        (_open, _grants, _local, _tracker, _quorum, _note) = (open, grants, local, tracker, quorum, note);
        (_lease, _self, _events, _time, _logger) = (lease, self, events, time, logger);
        Interval = options.WatchdogTimeout / 10;
    }

    /// <summary>It was armed, or is about to be disarmed.</summary>
    public event Action? Changed;

    /// <summary>The armed watchdog; null when there is none.</summary>
    public WatchdogReport? Report => _report;

    /// <summary>Time between two calls of <see cref="Tend"/>.</summary>
    public TimeSpan Interval { get; }

    public void AddTo(NodeReport report) => report.Watchdog = Report;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        if (_note.Take() is { } reason)
        {
            _events.Record(SelfFenceEvents.ResetItself(_self.Node, reason));
        }

        if (!_grants.IsNeeded)
        {
            return Task.CompletedTask;
        }
        // A thread of its own: that the pool is busy must not reset the machine, and feeding must not wait for it.
        _thread = new Thread(Run) { IsBackground = true, Name = "watchdog" };
        _thread.Start();
        return Task.CompletedTask;
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>
    /// The server stops before all else, and without it this node hears nothing of the store. Feeding continues
    /// meanwhile.
    /// </summary>
    public Task StoppingAsync(CancellationToken cancellationToken) =>
        _device is null ? Task.CompletedTask : WithdrawAsync(CancellationToken.None);

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await _stop.CancelAsync();
        if (_thread is not null)
        {
            // The server has used up the time for stopping; the thread ends at once.
            await _ended.Task;
        }

        if (_device is { } device)
        {
            await DisarmAsync(device, cancellationToken);
        }
    }

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose()
    {
        // The container knows it by several names, and disposes it by each.
        if (_disposed)
        {
            return;
        }

        _disposed = true;
        _stop.Cancel();
        _thread?.Join();
        _device?.Dispose();
        _stop.Dispose();
    }

    /// <summary>
    /// Arms the watchdog once there is a grant, and feeds it while this node may keep running. The next call retries
    /// after a failure: a BMC can be busy, and another program can release the device.
    /// </summary>
    public void Tend()
    {
        try
        {
            ArmAndFeed();
        }
        catch (IOException e)
        {
            if (!_isFailing)
            {
                LogFailed(_logger, e.Message);
                _events.Record(SelfFenceEvents.WatchdogFailed(_self.Node, e.Message));
            }

            _isFailing = true;
        }
    }

    private void ArmAndFeed()
    {
        if (_stop.IsCancellationRequested || new[] { _grants.SinceGrant, _lease.SinceLease }.Min() is not { } since)
        {
            return;
        }

        var whyNot = WhyNot(since);
        // Opening is a keep-alive too, and the timer of an earlier core may still be running.
        if (_device is null && (whyNot is not null || since >= GrantRenewer.Lifetime))
        {
            return;
        }

        var device = _device ?? Arm();
        if (whyNot is null)
        {
            device.Feed();
            _isFailing = false;
        }
        else if (_wasFed)
        {
            TellWhyNot(whyNot, device.Timeout * WatchdogTiming.TimeoutsUntilReset);
        }

        if (whyNot is null && !_wasFed)
        {
            Reprieve();
        }

        _wasFed = whyNot is null;
    }

    private void Run()
    {
        try
        {
            do
            {
                Tend();
            }
            while (!_stop.Token.WaitHandle.WaitOne(Interval));
        }
        finally
        {
            _ended.TrySetResult();
        }
    }

    private string? WhyNot(TimeSpan since)
    {
        var state = _lease.Standing;
        if (state is TwoNodeState.NeedsLease or TwoNodeState.HoldsLease)
        {
            return SelfFencePolicy.WhyNotWithoutLease(since);
        }

        // Nobody waits for this watchdog, so a reset would only end what the other cannot take over.
        if (state == TwoNodeState.Unarbitrated && !Fences() &&
            ArbiterPolicy.LevelOf(_tracker.Current, _self.Node, BuiltInDevices.Watchdog) is null)
        {
            return null;
        }

        string[] active = [.. _local.MaybeActive().Select(resource => resource.Resource)];
        return SelfFencePolicy.WhyNot(active, since, GrantRenewer.Lifetime, Fences())
            ?? (since < GrantRenewer.Lifetime ? null : SelfFencePolicy.WhyNotWhenFenced(_tracker.Current, _self));
    }

    /// <summary>
    /// Whether the cluster's policy asks for this node's end. One that leaves in order needs no quorum.
    /// </summary>
    private bool Fences()
    {
        var snapshot = _tracker.Current;
        return snapshot.Cluster.NoQuorumPolicy == NoQuorumPolicy.Fence && !_quorum.HasQuorum &&
            snapshot.Find(Object.SpecOneofCase.Node, _self.Node) is not { Node.Leave: true };
    }

    private IWatchdogDevice Arm()
    {
        var device = _open();
        _device = device;
        LogArmed(_logger, device.Identity, device.Timeout.TotalSeconds);
        _report = WatchdogTiming.Report(device.Identity, device.Timeout);
        Changed?.Invoke();
        return device;
    }

    /// <summary>
    /// On disk before the reset: the next core tells it, and the others have it from here if they still hear.
    /// </summary>
    private void TellWhyNot(string reason, TimeSpan timeout)
    {
        _note.Write(reason);
        LogWithheld(_logger, timeout.TotalSeconds, reason);
        _events.Record(SelfFenceEvents.WillReset(_self.Node, timeout, reason));
    }

    /// <summary>The note must not be taken for the cause of a later reset.</summary>
    private void Reprieve()
    {
        _note.Take();
        LogFedAgain(_logger);
    }
}
