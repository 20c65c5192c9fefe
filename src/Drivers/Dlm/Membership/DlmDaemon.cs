using System.Globalization;
using System.Security.Cryptography;
using Grpc.Core;
using Microkernel.Dlm.V1;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Dlm.FileLocks;
using Microkernel.Drivers.Dlm.Kernel;
using Microsoft.Extensions.Logging;

namespace Microkernel.Drivers.Dlm.Membership;

/// <summary>
/// Manages the members of this node's lockspaces while the lock manager is started here and this instance of the driver
/// is the one that acts. What dlm_controld is for clusters of corosync.
/// </summary>
internal sealed partial class DlmDaemon : IMembershipObserver
{
    private const string SettingsNote = "settings", ViewNote = "view", BootId = "/proc/sys/kernel/random/boot_id";
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly IDriverSession _session;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly ResourceNotes _notes;
    private readonly KernelLockManager _kernel;
    private readonly string _ledgerFolder;
    private readonly KernelReports _reports;
    private readonly Lock _lock = new();
    private IDisposable? _monitor;
    private (CancellationTokenSource End, Task Task)? _running;
    private volatile bool _isMember;
    private volatile string? _trouble;
    private long _troubledSince;

    public DlmDaemon(DriverSetup setup, KernelLockManager kernel, string stateDirectory)
    {
        (_session, _time, _logger) = (setup.Session, setup.Time, setup.Loggers.CreateLogger<DlmDaemon>());
        (_kernel, _notes, _ledgerFolder) =
            (kernel, new ResourceNotes(stateDirectory), Path.Combine(stateDirectory, "file-locks"));
        _reports = new KernelReports(_time);
        // What comes while another instance acts is missed by neither.
        KernelEvents.Follow(_reports.Take);
        if (Settings is not null)
        {
            _monitor = DlmModule.OpenMonitor();
        }

        _session.Activated += Resume;
        _session.Deactivated += Suspend;
    }

    /// <summary>What the lock manager was started with; null when it is not.</summary>
    public DlmSettings? Settings => DlmSettings.Parse(_notes.Find(SettingsNote));

    /// <summary>The lockspaces of this node, with the nodes that share them.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Shared { get; private set; } =
        new Dictionary<string, IReadOnlyList<string>>();

    /// <summary>What keeps lockspaces from running, for people; null when nothing does.</summary>
    public string? Problem =>
        _trouble is { } trouble && _time.GetElapsedTime(Interlocked.Read(ref _troubledSince)) > Patience
            ? trouble
            : null;

    /// <summary>Begins to manage members; what is mounted from now on finds its peers.</summary>
    public void Start(DlmSettings settings)
    {
        if (Settings == settings && _running is not null)
        {
            return;
        }

        if (Settings is null && KernelLockManager.IsConfigured)
        {
            throw new ResourceActionException(
                Outcome.FailedHere, "somebody else manages the kernel's lock manager: end dlm_controld on this node");
        }

        _notes.Write(SettingsNote, settings.ToString());
        KernelLockManager.Configure(settings.ClusterName);
        _monitor ??= DlmModule.OpenMonitor();
        var self = SelfOf(settings);
        _kernel.AddPeer(
            new Peer(LockspaceController.PeerName(_session.Node, self), self.Id, self.Address), isThisNode: true);
        Resume();
    }

    /// <summary>Ends it, when nothing uses a lockspace any more and the others know that.</summary>
    public async Task StopAsync(CancellationToken deadline)
    {
        if (Settings is null)
        {
            return;
        }

        var since = _time.GetTimestamp();
        // The last user may just be leaving.
        while (_kernel.Lockspaces is { Count: > 0 } used)
        {
            await WaitAsync(
                $"in use: {string.Join(", ", used.Select(lockspace => lockspace.Name))}: unmount what uses it first");
        }

        // The others would wait for it otherwise.
        while (_isMember)
        {
            await WaitAsync(_trouble ?? "the other nodes have not yet taken this one out");
        }

        Suspend();
        _kernel.Clear();
        _monitor?.Dispose();
        _monitor = null;
        _notes.Remove(ViewNote);
        _notes.Remove(SettingsNote);

        async Task WaitAsync(string cause)
        {
            if (_time.GetElapsedTime(since) > Patience)
            {
                throw new ResourceActionException(cause);
            }

            await Task.Delay(LookInterval, _time, deadline);
        }
    }

    private void Resume()
    {
        lock (_lock)
        {
            if (_running is not null || !_session.IsActive || Settings is not { } settings)
            {
                return;
            }

            var end = new CancellationTokenSource();
            _running = (end, Task.Run(() => RunAsync(settings, end.Token)));
        }
    }

    private void Suspend()
    {
        lock (_lock)
        {
            if (_running is not { } running)
            {
                return;
            }

            running.End.Cancel();
            running.Task.Wait();
            running.End.Dispose();
            _running = null;
        }
    }

    private async Task RunAsync(DlmSettings settings, CancellationToken ct)
    {
        using var channel = DriverSocketChannel.Open(_session.CoreSocket);
        using var device = new LockDevice(_reports.Wake);
        var keeper = new LockspaceController(_kernel, _session.Node, SelfOf(settings), Earlier(), Draw);
        var link = new GroupLink(new GroupService.GroupServiceClient(channel), _reports, this);
        while (!ct.IsCancellationRequested)
        {
            try
            {
                using var ledger = new LockLedger(_ledgerFolder, device);
                await link.ShareAsync(
                    keeper, new FileLockServer(ledger, _session.Node, settings.Id, Random.Shared), ct);
                await _reports.NextAsync(ct);
            }
            catch (Exception e) when (!ct.IsCancellationRequested)
            {
                var trouble = $"lockspaces cannot change: {(e as RpcException)?.Status.Detail ?? e.Message}";
                if (_trouble != trouble)
                {
                    LogTrouble(_logger, trouble);
                }

                Wait(trouble);
                await Task.Delay(RetryInterval, _time, CancellationToken.None);
            }
            catch (Exception e) when (e is OperationCanceledException or RpcException)
            {
                // Another instance acts from now on, or nobody.
            }
        }
    }

    void IMembershipObserver.Applied(LockspaceController keeper)
    {
        _notes.Write(ViewNote, $"{keeper.Applied} {keeper.Round}");
        _isMember = keeper.Epoch != 0;
        _trouble = null;
        Shared = keeper.Shared;
        LogApplied(_logger, keeper.Applied, string.Join(
            "; ", Shared.Select(shared => $"{shared.Key}: {string.Join(", ", shared.Value)}")));
    }

    void IMembershipObserver.Waiting() =>
        Wait(
            "lockspaces are stopped until all nodes that share them have stopped them: one that is lost must be fenced");

    private void Wait(string cause)
    {
        if (_trouble is null)
        {
            Interlocked.Exchange(ref _troubledSince, _time.GetTimestamp());
        }

        _trouble = cause;
    }

    private (ulong Epoch, uint Round)? Earlier() => _notes.Find(ViewNote)?.Split(' ') is [var epoch, var round]
        ? (ulong.Parse(epoch, CultureInfo.InvariantCulture), uint.Parse(round, CultureInfo.InvariantCulture))
        : null;

    private static Member SelfOf(DlmSettings settings) => new()
    {
        Id = settings.Id,
        Boot = File.ReadAllText(BootId).Trim(),
        Address = settings.Address,
    };

    private static uint Draw() => BitConverter.ToUInt32(RandomNumberGenerator.GetBytes(sizeof(uint)));

    [LoggerMessage(
        1, LogLevel.Information, "View {Epoch} is applied. Lockspaces: {Lockspaces}", EventName = "ViewApplied")]
    private static partial void LogApplied(ILogger logger, ulong epoch, string lockspaces);

    [LoggerMessage(2, LogLevel.Warning, "{Trouble}", EventName = "LockspacesWait")]
    private static partial void LogTrouble(ILogger logger, string trouble);
}
