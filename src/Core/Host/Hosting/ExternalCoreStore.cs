using Microkernel.Api.Configuration;
using Microkernel.Core.Histories;
using Microkernel.Kernel.State;
using Microkernel.Store;
using Microkernel.Store.Elections;
using Microkernel.Store.External;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Core.Hosting;

/// <summary>
/// An external etcd: it keeps the state, and the node that holds a key in it leads. Nothing is served to etcd's clients
/// here; they ask etcd.
/// </summary>
internal sealed class ExternalCoreStore : CoreStore
{
    private const string ElectionKey = Table.Root + "election";

    /// <summary>Witnesses, which run nothing, lead only when nobody else stands up for this long.</summary>
    private static readonly TimeSpan WitnessPatience = TimeSpan.FromSeconds(1);

    /// <summary>Longer than etcd needs to elect a leader as it is set by default.</summary>
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(3);

    private readonly EtcdKeyValueStore _store;
    private readonly LeaderElection _election;
    private readonly EtcdHousekeeping _housekeeping;
    private readonly string _cluster;
    private readonly int _endpoints;
    private readonly EtcdStamp _stamp;
    private readonly EtcdHistory _history;
    private readonly CancellationTokenSource _watching = new();
    private Task _completion = Task.CompletedTask;

    public ExternalCoreStore(EtcdStoreOptions external, CoreOptions options, TimeProvider time, ILoggerFactory loggers)
    {
        (external.RequestTimeout, external.NestsTransactions, external.Advice) = (RequestTimeout, true, EtcdAdvice.For);
        external.QuotaBytes = options.StoreQuota;
        (_cluster, _endpoints) = (options.Cluster, external.Endpoints.Count);
        _store = new EtcdKeyValueStore(external, time);
        _stamp = new EtcdStamp(_store, options.DataDirectory, options.Node);
        _history = new EtcdHistory(_store, _stamp, options.DataDirectory, time);
        var standing = new LeaderElectionOptions
        {
            Key = ElectionKey,
            Candidate = options.Node,
            Patience = options.Self.IsWitness ? WitnessPatience : TimeSpan.Zero,
        };
        _election = new LeaderElection(_store, standing, time);
        _housekeeping = new EtcdHousekeeping(
            _store, ElectionKey, () => _election.State.IsLeader, time, loggers.CreateLogger<EtcdHousekeeping>());
    }

    public override IMemberLog Members { get; } = new ConfiguredMembers();

    /// <summary>
    /// Fails if etcd was restored. As long as etcd does not answer there is no quorum, which is not this node's end.
    /// </summary>
    public override Task Completion => _completion;

    public async Task<CoreStore> StartAsync(CancellationToken ct)
    {
        await _history.StartAsync(ct);
        _completion = _history.WatchAsync(_watching.Token);
        return this;
    }

    public override void AddTo(IServiceCollection services)
    {
        services.AddSingleton<IKeyValueStore>(_store);
        services.AddSingleton<IQuorum>(new EtcdQuorum(_election, _housekeeping, _cluster, _endpoints));
        services.AddHostedService(_ => new Candidacy(_election, _history));
        services.AddHostedService(_ => _housekeeping);
    }

    public override void Map(WebApplication app)
    {
        var tracker = app.Services.GetRequiredService<ClusterTracker>();
        _stamp.LastChange = () => tracker.Current.ContentRevision;
    }

    public override async ValueTask DisposeAsync()
    {
        await _watching.CancelAsync();
        _watching.Dispose();
        _election.Dispose();
        _housekeeping.Dispose();
        await _store.DisposeAsync();
    }

    /// <summary>Stands for election for as long as the core runs.</summary>
    private sealed class Candidacy(LeaderElection election, EtcdHistory history) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await history.Checked.WaitAsync(stoppingToken);
            await election.RunAsync(stoppingToken);
        }
    }
}
