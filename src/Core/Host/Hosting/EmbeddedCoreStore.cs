using Microkernel.Api.Audit;
using Microkernel.Api.Configuration;
using Microkernel.Api.Security;
using Microkernel.Api.StatusReporting;
using Microkernel.Consensus;
using Microkernel.Consensus.Transport;
using Microkernel.Core.Histories;
using Microkernel.Core.Rejoining;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Store;
using Microkernel.Store.Backups;
using Microkernel.StoreServer;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Core.Hosting;

/// <summary>The embedded store: this node is a member of it, and Raft's leader leads the cluster.</summary>
internal sealed class EmbeddedCoreStore : CoreStore, ICoreRestart
{
    private readonly CoreOptions _options;
    private readonly CoreSecurity _security;
    private readonly StoreStateMachine _stateMachine;
    private readonly GrpcRaftTransport _transport;
    private readonly LastContactTracker _lastContact;
    private readonly RefusedMembers _refused = new();
    private readonly ContactTrackingTransport _contacts;
    private readonly CancellationTokenSource _checking = new();
    private readonly LogStamp _stamp;
    private RaftMember _raft = null!;
    private readonly TaskCompletionSource _restart = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Task _completion = null!;
    private Action _forget = null!;

    private EmbeddedCoreStore(
        CoreOptions options, CoreSecurity security, ProcessPriority priority, TimeProvider time, ILoggerFactory loggers)
    {
        (_options, _security) = (options, security);
        _stamp = new LogStamp(options);
        _stateMachine = new StoreStateMachine(time);
        _transport = new GrpcRaftTransport(
            security.RaftTransport(options.RaftElection, priority.RaiseThread), time, loggers);
        _lastContact = new LastContactTracker(time, options.RaftTick);
        _contacts = new ContactTrackingTransport(_transport, _lastContact, _refused, options.Self);
    }

    public override IMemberLog Members =>
        new RaftMemberLog(_raft, StoreRestore.RevisionIn(RaftOptionsFactory.Options(_options).DataDirectory));

    public override ulong LogTerm => _raft.Status.Term;

    public override Task Completion => _completion;

    public static new async Task<EmbeddedCoreStore> StartAsync(
        CoreOptions options, CoreSecurity security, ProcessPriority priority, TimeProvider time, ILoggerFactory loggers,
        CancellationToken ct)
    {
        var store = new EmbeddedCoreStore(options, security, priority, time, loggers);
        var mark = new QuorumMark(
            options.DataDirectory, Path.GetDirectoryName(Path.GetFullPath(options.Socket))!,
            NodeIdentityFactory.ReadBootId());
        store._stamp.Check();
        var wasEmpty = !Rejoiner.HasLog(options);
        RaftOptionsFactory.TakeToken(options);
        var raft = RaftOptionsFactory.Options(options, priority.RaiseThread);
        raft.WasOff = mark.WasOff();
        raft.Meeting = raft.WasOff ? null : mark.ReadMeeting();
        store._raft = await RaftMember.StartAsync(raft, store._stateMachine, store._contacts, time, loggers, ct);
        var known = new KnownMembers(options);
        void Mark(RaftStatus status)
        {
            known.Follow(status);
            if (status.HasQuorum)
            {
                mark.Set();
            }

            if (Meeting.Of(status) is { } meeting)
            {
                mark.Keep(meeting);
            }
        }
        store._raft.StatusChanged += Mark;
        Mark(store._raft.Status);
        store._forget = () =>
        {
            store._raft.StatusChanged -= Mark;
            mark.Clear();
        };
        store._completion = store.RunAsync(wasEmpty, time);
        _ = store._stamp.FollowAsync(() => store._raft.Status.LastIndex, time, store._checking.Token);
        return store;
    }

    public override void AddTo(IServiceCollection services)
    {
        services.AddSingleton<IRaftMember>(_raft).AddSingleton(_transport).AddSingleton(_lastContact)
            .AddSingleton(_stateMachine).AddRaftLinks(_options.Listen);
        services.AddMicrokernelStore(_ => _raft, store =>
        {
            store.ClusterName = ClusterToken.ClusterId(_options.Cluster, _options.DataDirectory);
            store.RequestSizeBytesMax = Limits.StoreRequestBytes;
            store.TransactionOperationsMax = 100_000;
            store.QuotaBytes = _options.StoreQuota;
            store.ReservedPrefixes = [Table.Root, "/drivers/"];
            store.PeerScheme = _security.Dialer.Scheme;
            store.ConfigurePeerHandler = _security.Dialer.Configure;
        });
        services.AddOptions<StoreOptions>().Configure<IServiceProvider>(
            (store, provider) => store.Gate = new StoreAuthorizer(
                provider.GetRequiredService<AuditTrail>,
                () => provider.GetRequiredService<StoreHistory>()
                    .IsDue(provider.GetRequiredService<ClusterTracker>().Current)));
        // What a leader has in its log every member must take, with whatever else goes in the same message.
        services.AddGrpc().AddServiceOptions<RaftTransportService>(raft => raft.MaxReceiveMessageSize = null);
        CoreServices.AddRaft(services.AddSingleton<IReportSource>(_refused).AddSingleton<ICoreRestart>(this));
        services.AddSingleton<SupersessionCheck>(provider => provider.GetRequiredService<Supersession>().CheckAsync);
    }

    public override void Map(WebApplication app)
    {
        app.MapGrpcService<RaftTransportService>();
        app.MapEtcdApi();
        var tracker = app.Services.GetRequiredService<ClusterTracker>();
        tracker.Changed += () => _contacts.Follow(tracker.Current);
        var superseded = app.Services.GetRequiredService<SupersessionMonitor>().Completion;
        _completion = Task.WhenAny(_completion, superseded, _restart.Task).Unwrap();
    }

    public void BeginAsAfterBoot(string reason)
    {
        _forget();
        _restart.TrySetException(new HistoryEndedException(reason));
    }

    public override async ValueTask DisposeAsync()
    {
        await _checking.CancelAsync();
        await _raft.DisposeAsync();
        _stamp.Raise();
        _checking.Dispose();
    }

    private async Task RunAsync(bool wasEmpty, TimeProvider time)
    {
        var check = Rejoiner.CheckAsync(_options, () => _raft.Status, time, _checking.Token);
        await Task.WhenAny(check, _raft.Completion);
        if (check.Exception?.InnerException is StateLostException replaced)
        {
            throw replaced;
        }

        try
        {
            await _raft.Completion;
        }
        catch (Exception e) when (wasEmpty && e is ForeignStorageException or LostEntriesException)
        {
            throw new StateLostException("it was made at this start, and the others know an earlier one");
        }
    }
}
