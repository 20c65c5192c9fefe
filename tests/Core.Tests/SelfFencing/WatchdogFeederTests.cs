using Microkernel.Core.Tests.State;
using Microkernel.Kernel.Arbitration;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.SelfFencing;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Microsoft.Extensions.Logging.Abstractions;

namespace Microkernel.Core.Tests.SelfFencing;

public sealed class WatchdogFeederTests : IDisposable
{
    private readonly SkippingTime _time = new();
    private readonly string _note = Path.GetTempFileName();
    private readonly Watchdog _device = new();
    private readonly ManualQuorum _quorum = new();
    private readonly Lease _lease = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public WatchdogFeederTests() => File.Delete(_note);

    public void Dispose() => File.Delete(_note);

    [Fact]
    public async Task Arm_BeforeTheFirstGrant_Waits()
    {
        await using var state = await TestState.StartAsync();
        var grants = Grants(state);
        using var feeder = Feeder(state, grants);

        await feeder.StartAsync(Cancel);
        Assert.Null(feeder.Report);
        Assert.Equal(0, _device.Fed);

        await state.SetMemberAsync(MemberState.Online);
        await grants.ReconcileAsync(state.Tracker.Current, Cancel);
        await Eventually.TrueAsync(() => feeder.Report is not null && _device.Fed > 1, "an armed and fed watchdog");
        Assert.Equal("Software Watchdog", feeder.Report!.Identity);
    }

    [Fact]
    public async Task Feed_GrantIsOverWhileSomethingRuns_EndsWithTheReasonOnDisk()
    {
        await using var state = await TestState.StartAsync();
        var grants = Grants(state);
        using var feeder = Feeder(state, grants);
        await StartArmedAsync(state, grants, feeder);
        await RunGuestAsync(state);

        Assert.Contains("may still run vm1", await ReasonAfterGrantsEndAsync(), StringComparison.Ordinal);
        var fed = _device.Fed;
        await feeder.StopAsync(Cancel);
        Assert.Equal(fed, _device.Fed);
    }

    [Fact]
    public async Task Feed_GrantIsOverAndAllIsStopped_GoesOn()
    {
        await using var state = await TestState.StartAsync();
        var grants = Grants(state);
        using var feeder = Feeder(state, grants);
        await StartArmedAsync(state, grants, feeder);

        _time.Skip(GrantRenewer.LifetimeFor(ClusterSnapshot.Empty.Cluster) * 2);

        var fed = _device.Fed;
        await Eventually.TrueAsync(() => _device.Fed > fed + 2, "feeding");
        Assert.False(File.Exists(_note));
    }

    [Fact]
    public async Task Feed_QuorumIsLostAndThePolicyIsToFence_EndsThoughAllIsStopped()
    {
        await using var state = await TestState.StartAsync();
        var grants = Grants(state);
        using var feeder = Feeder(state, grants);
        await StartArmedAsync(state, grants, feeder);
        var cluster = new V1.Object
        {
            Metadata = new ObjectMeta { Name = "cluster" },
            Cluster = new ClusterSpec { NoQuorumPolicy = NoQuorumPolicy.Fence },
        };
        await state.DeclareAsync(cluster);

        _quorum.HasQuorum = false;
        Assert.Contains(
            "the policy without a quorum is to fence", await ReasonAfterGrantsEndAsync(),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Feed_OneOfTwoHasNeitherGrantNorLease_EndsThoughAllIsStopped()
    {
        await using var state = await TestState.StartAsync();
        var grants = Grants(state);
        using var feeder = Feeder(state, grants);
        await StartArmedAsync(state, grants, feeder);

        _lease.Standing = TwoNodeState.NeedsLease;

        Assert.Contains("nor the arbiter's lease", await ReasonAfterGrantsEndAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Feed_OneOfTwoWhoseWatchdogNobodyCountsOnGetsNoGrant_GoesOn(bool hasQuorum)
    {
        await using var state = await TestState.StartAsync();
        var grants = Grants(state);
        using var feeder = Feeder(state, grants);
        await StartArmedAsync(state, grants, feeder);
        await RunGuestAsync(state);
        (_lease.Standing, _quorum.HasQuorum) = (TwoNodeState.Unarbitrated, hasQuorum);

        _time.Skip(GrantRenewer.LifetimeFor(ClusterSnapshot.Empty.Cluster) * 2);

        var fed = _device.Fed;
        await Eventually.TrueAsync(() => _device.Fed > fed + 2, "feeding");
        Assert.False(File.Exists(_note));
    }

    [Fact]
    public async Task Stop_WithoutQuorumWhenAllIsStopped_DisarmsIt()
    {
        await using var state = await TestState.StartAsync();
        var grants = Grants(state);
        using var feeder = Feeder(state, grants);
        await StartArmedAsync(state, grants, feeder);
        await state.WriteAsync(
            Tables.Reports.Put("a", new NodeReport { Incarnation = "a1", Watchdog = feeder.Report }));

        await feeder.StopAsync(Cancel);

        Assert.True(_device.Disarmed);
    }

    [Fact]
    public async Task Stop_WhenTheStoreNoLongerNamesTheWatchdog_DisarmsIt()
    {
        await using var state = await TestState.StartAsync();
        var grants = Grants(state);
        using var feeder = Feeder(state, grants);
        feeder.Changed += () => _ = state.WriteAsync(Tables.Reports.Put(
            "a", new NodeReport { Incarnation = "a1", Watchdog = feeder.Report }));
        await StartArmedAsync(state, grants, feeder);
        await Eventually.TrueAsync(
            () => state.Tracker.Current.Reports.GetValueOrDefault("a")?.Watchdog is not null, "the report");
        await RunGuestAsync(state);

        await feeder.StopAsync(Cancel);

        Assert.True(_device.Disarmed);
        Assert.Null(state.Tracker.Current.Reports["a"].Watchdog);
    }

    [Fact]
    public async Task Stop_WhileTheClusterStillCountsOnIt_LeavesItArmed()
    {
        await using var state = await TestState.StartAsync();
        var grants = Grants(state);
        using var feeder = Feeder(state, grants);
        await StartArmedAsync(state, grants, feeder);
        await RunGuestAsync(state);
        // Nobody takes the report back, as without quorum.
        await state.WriteAsync(
            Tables.Reports.Put("a", new NodeReport { Incarnation = "a1", Watchdog = feeder.Report }));

        await feeder.StopAsync(Cancel);

        Assert.False(_device.Disarmed);
    }

    [Theory]
    [InlineData(MemberState.Online, true)]
    [InlineData(MemberState.Unclean, false)]
    public async Task Stop_RacesWithTheLeader_DisarmsOnlyIfTheGrantWasNotRevoked(MemberState member, bool disarms)
    {
        await using var state = await TestState.StartAsync();
        var grants = Grants(state);
        using var feeder = Feeder(state, grants);
        await DeclareLevelAsync(state);
        await StartArmedAsync(state, grants, feeder);
        await RunGuestAsync(state);
        await state.WriteAsync(
            Tables.Reports.Put("a", new NodeReport { Incarnation = "a1", Watchdog = feeder.Report }));

        var stopping = feeder.StoppingAsync(Cancel);
        await state.SetMemberAsync(member);
        await state.WriteAsync(Tables.Reports.Put("a", new NodeReport { Incarnation = "a1" }));
        await stopping;
        await feeder.StopAsync(Cancel);

        Assert.Equal(disarms, _device.Disarmed);
    }

    [Fact]
    public async Task Arm_AfterTheGrantHasExpired_DoesNotOpenTheDevice()
    {
        await using var state = await TestState.StartAsync();
        var grants = Grants(state);
        using var feeder = Feeder(state, grants);
        await state.SetMemberAsync(MemberState.Online);
        await grants.ReconcileAsync(state.Tracker.Current, Cancel);
        await Eventually.TrueAsync(() => grants.SinceGrant is not null, "a grant");
        _time.Skip(GrantRenewer.LifetimeFor(ClusterSnapshot.Empty.Cluster));

        feeder.Reconcile();

        Assert.Null(feeder.Report);
    }

    [Fact]
    public async Task Start_AfterAReset_TellsTheReasonOnce()
    {
        await using var state = await TestState.StartAsync();
        var note = new SelfFenceNote(_note, TimeProvider.System);
        note.Write("no quorum, and it may still run vm1");

        Assert.Contains("no quorum, and it may still run vm1", note.Take(), StringComparison.Ordinal);
        Assert.Null(note.Take());
    }

    private static async Task DeclareLevelAsync(TestState state)
    {
        var device = new V1.Object
        {
            Metadata = new ObjectMeta { Name = "dog" },
            FenceDevice = new FenceDeviceSpec { Agent = BuiltInDevices.Watchdog },
        };
        var level = new V1.Object
        {
            Metadata = new ObjectMeta { Name = "a-1" },
            FencingLevel = new() { Node = "a", Level = 1, Devices = { new FencingStep { Device = "dog" } } },
        };
        await state.DeclareAsync(device);
        await state.DeclareAsync(level);
    }

    private async Task StartArmedAsync(TestState state, GrantRenewer grants, WatchdogFeeder feeder)
    {
        await state.SetMemberAsync(MemberState.Online);
        await grants.ReconcileAsync(state.Tracker.Current, Cancel);
        await feeder.StartAsync(Cancel);
        await Eventually.TrueAsync(() => feeder.Report is not null && _device.Fed > 0, "an armed watchdog");
    }

    /// <summary>Lets the last grant run out; returns why the node is to be reset, as the disk has it.</summary>
    private async Task<string> ReasonAfterGrantsEndAsync()
    {
        _time.Skip(GrantRenewer.LifetimeFor(ClusterSnapshot.Empty.Cluster));
        await Eventually.TrueAsync(() => new FileInfo(_note) is { Exists: true, Length: > 0 }, "the reason on disk");
        return await File.ReadAllTextAsync(_note, Cancel);
    }

    private static Task RunGuestAsync(TestState state) =>
        state.Context.InvokeAsync(() => state.Local.Set("vm1", new ResourceRecord { State = RecordedState.Started }));

    private GrantRenewer Grants(TestState state) => new(
        state.Options, state.Tracker, state.Writer, state.Self, _time, NullLogger<GrantRenewer>.Instance);

    private WatchdogFeeder Feeder(TestState state, GrantRenewer grants) => new(
        state.Options, () => _device, grants, _lease, state.Local, state.Tracker, _quorum,
        new SelfFenceNote(_note, TimeProvider.System),
        state.Self, state.Events, new(grants, state.Self), TimeProvider.System, NullLogger<WatchdogFeeder>.Instance);

    /// <summary>The real clock, which can be told that time has passed.</summary>
    private sealed class SkippingTime : TimeProvider
    {
        private long _skipped;

        public override long GetTimestamp() => System.GetTimestamp() + Interlocked.Read(ref _skipped);

        public void Skip(TimeSpan time) =>
            Interlocked.Add(ref _skipped, (long)(time.TotalSeconds * System.TimestampFrequency));
    }

    /// <summary>A watchdog that resets nothing.</summary>
    private sealed class Watchdog : IWatchdogDevice
    {
        private int _fed;

        public string Identity => "Software Watchdog";

        public TimeSpan Timeout => TimeSpan.FromSeconds(10);

        public int Fed => Volatile.Read(ref _fed);

        public bool Disarmed { get; private set; }

        public void Feed() => Interlocked.Increment(ref _fed);

        public bool Disarm()
        {
            Disarmed = true;
            return true;
        }

        public void Dispose()
        {
            // Nothing is open.
        }
    }

    private sealed class Lease : ILeaseHolder
    {
        public TwoNodeState Standing { get; set; }

        public TimeSpan? SinceLease => null;
    }
}
