using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.SelfFencing;

/// <summary>
/// Feeds this node's watchdog while the node may keep running. It is armed with the first grant or lease, never before:
/// after a core has died, the one that follows must not prolong the time that the cluster counts on.
/// </summary>
internal sealed partial class WatchdogFeeder(
    KernelOptions options, Func<IWatchdogDevice> open, GrantRenewer grants, ILeaseHolder lease, LocalResources local,
    ClusterTracker tracker, IQuorum quorum, SelfFenceNote note, NodeIdentity self, EventRecorder events,
    WatchdogSuspension suspension, TimeProvider time, ILogger<WatchdogFeeder> logger)
    : IHostedLifecycleService, IReportSource, IDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TimeSpan _grantLifetime;
    private bool _wasFed = true;
    private bool _isResetAnnounced;
    private bool _isFailing;
    private bool _disposed;
    private Thread? _thread;
    private volatile IWatchdogDevice? _device;
    private volatile WatchdogReport? _report;
    private (long Since, string Reason)? _refusal;
    private volatile string _failure = "";

    /// <summary>It was armed, has failed or recovered, or is about to be disarmed.</summary>
    public event Action? Changed;

    /// <summary>The armed watchdog; null when there is none.</summary>
    public WatchdogReport? Report => _failure.Length == 0 ? _report : null;

    /// <summary>Time between two calls of <see cref="Reconcile"/>.</summary>
    public TimeSpan Interval => options.WatchdogTimeout / 10;

    /// <summary>The lifetime of grants never shrinks, since one of the longer ones may still be in use.</summary>
    public void AddTo(NodeReport report)
    {
        _grantLifetime = Waits.Longest(_grantLifetime, GrantRenewer.LifetimeFor(tracker.Current.Cluster));
        report.Watchdog = !suspension.IsAnnounced && Report is { } armed
            ? new(armed) { Grant = _grantLifetime.ToDuration() }
            : null;
        report.WatchdogFailure = _failure;
    }

    public Task StartAsync(CancellationToken cancellationToken)
    {
        if (note.Take() is { } reason)
        {
            events.Record(SelfFenceEvents.ResetItself(self.Node, reason));
        }

        if (!grants.IsNeeded)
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
    public void Reconcile()
    {
        try
        {
            ArmAndFeed();
        }
        catch (IOException e)
        {
            if (!_isFailing)
            {
                LogFailed(logger, e.Message);
                events.Record(SelfFenceEvents.WatchdogFailed(self.Node, e.Message));
            }

            _isFailing = true;
        }

        // This host has outlived a timeout without a keep-alive, so the timer may be gone, as with its BMC.
        var failure = _refusal is { } refusal && time.GetElapsedTime(refusal.Since) >= _device?.Timeout
            ? refusal.Reason
            : "";
        if (failure != _failure)
        {
            _failure = failure;
            Changed?.Invoke();
        }
    }

    private void Feed(IWatchdogDevice device)
    {
        try
        {
            device.Feed();
            _refusal = null;
            _isFailing = false;
        }
        catch (IOException e)
        {
            _refusal ??= (time.GetTimestamp(), e.Message);
            throw;
        }
    }

    private void ArmAndFeed()
    {
        if (_stop.IsCancellationRequested || new[] { grants.SinceGrant, lease.SinceLease }.Min() is not { } since)
        {
            return;
        }

        var whyNot = suspension.IsInForce ? null : WhyNot(since);
        // Opening is a keep-alive too, and the timer of an earlier core may still be running.
        if (_device is null && (whyNot is not null || since >= GrantRenewer.LifetimeMin))
        {
            return;
        }

        var device = _device ?? Arm();
        var resetBound = device.Timeout * WatchdogTiming.TimeoutsUntilReset;
        if (whyNot is null)
        {
            Feed(device);
        }
        else if (_wasFed)
        {
            // On disk before the reset, so that the next core can tell it.
            note.Write(whyNot);
            LogWithheld(logger, resetBound.TotalSeconds, whyNot);
        }

        // One of two with an arbiter stops feeding even in a silence that it will survive.
        if (whyNot is not null && since >= grants.Lifetime && !_isResetAnnounced)
        {
            _isResetAnnounced = true;
            events.Record(SelfFenceEvents.WillReset(self.Node, resetBound, whyNot));
        }

        if (whyNot is null && !_wasFed)
        {
            ResumeFeeding();
        }

        _wasFed = whyNot is null;
    }

    private void Run()
    {
        try
        {
            do
            {
                Reconcile();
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
        var state = lease.Standing;
        if (state is TwoNodeState.NeedsLease or TwoNodeState.HoldsLease)
        {
            return SelfFencePolicy.WhyNotWithoutLease(since);
        }

        // Nobody waits for this watchdog, so a reset would only end what the other cannot take over.
        if (state == TwoNodeState.Unarbitrated && !Fences() &&
            ArbiterPolicy.LevelOf(tracker.Current, self.Node, BuiltInDevices.Watchdog) is null)
        {
            return null;
        }

        string[] active = [.. local.MaybeActive().Select(resource => resource.Resource)];
        return SelfFencePolicy.WhyNot(active, since, grants.Lifetime, Fences())
            ?? (since < grants.Lifetime ? null : SelfFencePolicy.WhyNotWhenFenced(tracker.Current, self));
    }

    /// <summary>
    /// Whether the cluster's policy asks for this node's end. One that leaves in order needs no quorum.
    /// </summary>
    private bool Fences()
    {
        var snapshot = tracker.Current;
        return snapshot.Cluster.NoQuorumPolicy == NoQuorumPolicy.Fence && !quorum.HasQuorum &&
            snapshot.Find(Object.SpecOneofCase.Node, self.Node) is not { Node.Leave: true };
    }

    private IWatchdogDevice Arm()
    {
        var device = open();
        _device = device;
        LogArmed(logger, device.Identity, device.Timeout.TotalSeconds);
        var report = WatchdogTiming.Report(device.Identity, device.Timeout);
        report.PausesWithHost = device.PausesWithHost;
        _report = report;
        Changed?.Invoke();
        return device;
    }

    /// <summary>The note must not be taken for the cause of a later reset.</summary>
    private void ResumeFeeding()
    {
        note.Take();
        LogFedAgain(logger);
        if (_isResetAnnounced)
        {
            _isResetAnnounced = false;
            events.Record(SelfFenceEvents.FedAgain(self.Node));
        }
    }
}
