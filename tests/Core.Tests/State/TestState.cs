using Microkernel.Api;
using Microkernel.Api.Configuration;
using Microkernel.Api.History;
using Microkernel.Core.Drivers;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Store;
using Microkernel.Store.Tests;
using Microsoft.Extensions.Logging.Abstractions;

namespace Microkernel.Core.Tests.State;

/// <summary>
/// What the core keeps in the store, on a store of one member without consensus, as node "a" sees it.
/// </summary>
internal sealed class TestState : IAsyncDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<Task> _controllers = [];

    private readonly DriverRegistry _drivers;
    private readonly HistoryRecorder _history;

    private TestState()
    {
        Store = new TestStore().Store;
        Tracker = new ClusterTracker(Store, new ClusterSnapshot(ApiTables.All), TimeProvider.System);
        Writer = new StateWriter(Store, Tracker);
        Context = new KernelContext(new SynchronizationContext(), Errors, TimeProvider.System);
        Run(new StoreFollower(Store, new StoreHistory(Store, new FixedMembers()), Tracker.Current, Tracker, Context));
        // Nobody starts it: there is no journal.
        _drivers = DriversIn(new DriverDirectory("/nowhere", TimeProvider.System));
        _history = new HistoryRecorder(_drivers, Self, new HistoryMetrics(), TimeProvider.System, Context);
        Events = new EventRecorder(
            Writer, _history, Self, Context, TimeProvider.System, NullLogger<EventRecorder>.Instance);
        Local = new LocalResources(Tracker, Writer, Self);
        Run(Local);
    }

    public InternalErrors Errors { get; } = new(TimeProvider.System, NullLogger<InternalErrors>.Instance);

    public KernelContext Context { get; }

    public ManualQuorum Quorum { get; } = new();

    public IKeyValueStore Store { get; }

    public StateWriter Writer { get; }

    public ClusterTracker Tracker { get; }

    public EventRecorder Events { get; }

    public LocalResources Local { get; }

    public NodeIdentity Self { get; } = new("test", "a", "a1", 1, "1.0", "boot");

    public CoreOptions Options { get; } = new()
    {
        Node = "a",
        Cluster = "test",
        Watchdog = "/dev/watchdog",
        WatchdogTimeout = TimeSpan.FromMilliseconds(50),
    };

    public static Task<TestState> StartAsync() => Task.FromResult(new TestState());

    public DriverRegistry DriversIn(IDriverSockets sockets, ulong epoch = 1) => new(
        sockets, new CoreHandshake("c", "n1", epoch, "0.0.0", ""), Context, Errors, Random.Shared, TimeProvider.System,
        NullLogger<DriverRegistry>.Instance);

    /// <summary>Runs controllers until the test ends.</summary>
    public void Run(params Controller[] controllers) => _controllers.Add(
        new ControllerRuntime(Context, Tracker, Quorum, Errors, TimeProvider.System)
            .RunAsync(controllers, _stopping.Token));

    /// <summary>Writes, and waits until the tracker has the change.</summary>
    public Task WriteAsync(Etcdserverpb.RequestOp write) =>
        Writer.CommitAndWaitAsync(new Transaction(write), TestContext.Current.CancellationToken);

    public Task DeclareAsync(V1.Object declared) => WriteAsync(Tables.Objects.Put(ObjectCodec.Key(declared), declared));

    public Task SetMemberAsync(MemberState state, string incarnation = "a1") =>
        WriteAsync(Tables.Members.Put("a", new MemberRecord { State = state, Incarnation = incarnation }));

    /// <summary>A leader that has just taken office.</summary>
    public async Task<LeaderToken> LeaderAsync(string node = "a", ulong term = 1)
    {
        await WriteAsync(Tables.Leader.Put(new LeaderRecord { Node = node, Term = term }));
        return new LeaderToken(term, Tracker.Current.LeaderRevision);
    }

    public async ValueTask DisposeAsync()
    {
        await Context.InvokeAsync(_stopping.Cancel);
        await Task.WhenAll(_controllers);
        _stopping.Dispose();
    }
}
