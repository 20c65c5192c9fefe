using Microkernel.Core.Drivers;
using Microkernel.Core.Drivers.Supervision;
using Microkernel.Core.Drivers.Swapping;
using Microkernel.Core.Tests.State;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microsoft.Extensions.Logging.Abstractions;

namespace Microkernel.Core.Tests.Drivers;

/// <summary>The part of a core that looks after drivers: it can be ended and started again over the same
/// folders.</summary>
internal sealed class CoreBench : IAsyncDisposable, IResourceInventory, IHeartbeatHandover
{
    private readonly DriverDirectory _sockets;

    private CoreBench(TestState state, string folder, ulong epoch, bool automatic)
    {
        State = state;
        _sockets = new DriverDirectory(Path.Combine(folder, "run"), TimeProvider.System);
        Host = state.DriversIn(_sockets, epoch);
        var events = new DriverEvents(state.Events, state.Self);
        var metrics = new DriverMetrics(Host);
        var launcher = new DriverLauncher(
            Host, new ControlGroups(NullLogger<ControlGroups>.Instance), NullLogger<DriverLauncher>.Instance);
        Swapper = new DriverSwapper(
            Host, launcher, this, this, new SwapPolicy(automatic), metrics, events, state.Context, TimeProvider.System,
            NullLogger<DriverSwapper>.Instance);
        Supervisor = new DriverSupervisor(
            new SupervisorOptions(
                Path.Combine(folder, "drivers.d"), Path.Combine(folder, "versions"), TimeSpan.FromMilliseconds(50)),
            Host, launcher, Swapper, metrics, events, state.Context, TimeProvider.System,
            NullLogger<DriverSupervisor>.Instance);
        state.Run(Host, Swapper, Supervisor);
    }

    public DriverRegistry Host { get; }

    public DriverSwapper Swapper { get; }

    public DriverSupervisor Supervisor { get; }

    public TestState State { get; }

    public int ActingProcess => Host.Active("test")?.ServedBy ?? 0;

    public static async Task<CoreBench> StartAsync(string folder, ulong epoch = 1, bool automatic = true) =>
        new(await TestState.StartAsync(), folder, epoch, automatic);

    /// <summary>The core ends; what it started continues.</summary>
    public async ValueTask DisposeAsync()
    {
        await State.DisposeAsync();
        _sockets.Dispose();
    }

    IReadOnlyList<AdoptedResource> IResourceInventory.ActiveBy(IReadOnlyCollection<string> agentClasses) => [];

    Task<string> IHeartbeatHandover.HandOverAsync(
        DriverConnection old, DriverConnection successor, CancellationToken ct) => Task.FromResult("");

    Task IHeartbeatHandover.TakeBackAsync(DriverConnection old, CancellationToken ct) => Task.CompletedTask;
}
