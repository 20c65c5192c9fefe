using Google.Protobuf.WellKnownTypes;
using Microkernel.Core.Arbitration;
using Microkernel.Core.Configuration;
using Microkernel.Core.Events;
using Microkernel.Core.Resources;
using Microkernel.Core.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.SelfFencing;

/// <summary>
/// Feeds this node's watchdog while the node may keep running. It is armed with the first grant or lease, never before:
/// after a core has died, the one that follows must not prolong the time that the cluster counts on.
/// </summary>
internal sealed partial class WatchdogFeeder : IHostedLifecycleService, IReportSource, IDisposable
{
    /// <summary>How long the store may take to learn that the watchdog is no longer counted on.</summary>
    private static readonly TimeSpan ReportTimeout = TimeSpan.FromSeconds(4);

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
            _ended.SetResult();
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
        // The server has used up the time for stopping; the thread ends at once.
        await _ended.Task;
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

    /// <summary>Arms the watchdog once there is a grant, and feeds it while this node may keep running.</summary>
    /// <exception cref="IOException">The device does not take it.</exception>
    public void Tend()
    {
        if (new[] { _grants.SinceGrant, _lease.SinceLease }.Min() is not { } since)
        {
            return;
        }

        var device = _device ?? Arm();
        var whyNot = WhyNot(since);
        if (whyNot is null)
        {
            device.Feed();
        }
        else if (_wasFed)
        {
            TellWhyNot(whyNot, device.Timeout);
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
        catch (IOException e)
        {
            // It counts on, and resets the machine unless it is gone altogether.
            LogFailed(_logger, e.Message);
            _events.Record(SelfFenceEvents.WatchdogFailed(_self.Node, e.Message));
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

        return SelfFencePolicy.WhyNot(
            [.. _local.MaybeActive().Select(resource => resource.Resource)], since, GrantRenewer.Lifetime, Fences());
    }

    /// <summary>A node that runs nothing and whose core has ended is as good as reset.</summary>
    private bool IsCountedOn() => _local.MaybeActive().Count > 0 && _tracker.Current is var snapshot &&
        (snapshot.Reports.GetValueOrDefault(_self.Node)?.Watchdog is not null
            || snapshot.Arbiter.Use != ArbiterUse.Unspecified);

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
        var device = _device = _open();
        LogArmed(_logger, device.Identity, device.Timeout.TotalSeconds);
        _report = new WatchdogReport
        {
            Identity = device.Identity,
            Timeout = Duration.FromTimeSpan(device.Timeout),
            Grant = Duration.FromTimeSpan(GrantRenewer.Lifetime),
        };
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

    /// <summary>
    /// An orderly stop leaves resources running, as for an upgrade. The watchdog is stopped only once nobody counts on
    /// it any more: a node whose report still names it would be taken for reset.
    /// </summary>
    private async Task DisarmAsync(IWatchdogDevice device, CancellationToken ct)
    {
        if (!await WithdrawAsync(ct))
        {
            LogLeftArmed(_logger, device.Timeout.TotalSeconds, "the store has not learnt that the core stops");
            return;
        }
        try
        {
            device.Disarm();
            _note.Take();
            LogDisarmed(_logger);
        }
        catch (IOException e)
        {
            LogLeftArmed(_logger, device.Timeout.TotalSeconds, e.Message);
        }
    }

    /// <summary>
    /// Takes the watchdog out of this node's report; returns whether the cluster has ceased to count on it in time.
    /// </summary>
    private async Task<bool> WithdrawAsync(CancellationToken ct)
    {
        var changed = new Signal();
        _tracker.Changed += changed.Set;
        try
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
            limit.CancelAfter(ReportTimeout);
            _report = null;
            Changed?.Invoke();
            while (IsCountedOn())
            {
                await changed.WaitAsync(ReportTimeout, _time, limit.Token);
            }

            return true;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
        finally
        {
            _tracker.Changed -= changed.Set;
        }
    }
}
