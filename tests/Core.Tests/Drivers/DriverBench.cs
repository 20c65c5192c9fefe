using Google.Protobuf.WellKnownTypes;
using Microkernel.Core.Drivers;
using Microkernel.Core.Drivers.Swapping;
using Microkernel.Core.Tests.State;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microsoft.Extensions.Logging.Abstractions;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Core.Tests.Drivers;

/// <summary>A core's driver host over a folder in which a test starts drivers, each with a socket of its own.</summary>
internal sealed class DriverBench : IAsyncDisposable, IResourceInventory, IHeartbeatHandover
{
    private readonly List<Microkernel.Driver.DriverHost> _instances = [];
    private readonly DriverDirectory _sockets;

    private DriverBench(TestState state)
    {
        State = state;
        _sockets = new DriverDirectory(Folder, TimeProvider.System);
        Host = state.DriversIn(_sockets);
        state.Run(Host);
    }

    public TestState State { get; }

    public string Folder { get; } = Directory.CreateTempSubdirectory("mkc").FullName;

    public DriverRegistry Host { get; }

    public World World { get; } = new();

    /// <summary>Resources that are active here.</summary>
    public List<string> Inventory { get; } = [];

    public SwapOptions Options { get; set; } = new();

    /// <summary>Why the new instance does not get to hear every peer; null when it does.</summary>
    public string? RingsFail { get; init; }

    /// <summary>Instances that were given their rings back.</summary>
    public List<DriverConnection> RingsBack { get; } = [];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static async Task<DriverBench> StartAsync(string? ringsFail = null) =>
        new(await TestState.StartAsync()) { RingsFail = ringsFail };

    /// <summary>Starts an instance of a driver and waits until the core has greeted it.</summary>
    public async Task<DriverConnection> AddAsync(
        string instance, string version = "1.0.0", WorldAgent? agent = null, Action<DriverHostBuilder>? configure =
            null)
    {
        var builder = new DriverHostBuilder("world", "A driver of the tests.") { Version = version };
        if (configure is null)
        {
            builder.AddResources(_ => new FixedAgentClass<IResourceAgent>("world", [agent ?? new WorldAgent(World)]));
        }
        else
        {
            configure(builder);
        }

        var host = builder.Build("--driver-dir", Folder, "--instance", instance, "--drain-timeout", "1",
            "--log-level", "error");
        await host.StartAsync(Cancel);
        _instances.Add(host);
        await Eventually.TrueAsync(
            () => Find(instance)?.State is DriverState.Active or DriverState.Observer, $"{instance} greeted");
        return Find(instance)!;
    }

    /// <summary>Ends an instance.</summary>
    public async Task RemoveAsync(string instance)
    {
        var host = _instances.Single(host => host.SocketPath.EndsWith($"/{instance}.sock", StringComparison.Ordinal));
        _instances.Remove(host);
        await host.DisposeAsync();
    }

    public DriverConnection? Find(string instance) =>
        Host.Drivers.FirstOrDefault(driver => driver.InstanceName == instance);

    public Task<SwapResult> SwapAsync(DriverConnection old, DriverConnection successor, Func<Task>? first = null)
    {
        var swap = new DriverSwap(old, successor, Host, this, this, Options, TimeProvider.System, NullLogger.Instance);
        var ct = Cancel;
        return State.Context.InvokeAsync(() => Host.RunSwapAsync("world", async () =>
        {
            await (first?.Invoke() ?? Task.CompletedTask);
            return await swap.RunAsync(ct);
        }));
    }

    /// <summary>Carries out one operation as the core does.</summary>
    public async Task<ExecuteResponse> ExecuteAsync(string resource, string id, ResourceAction action)
    {
        using var lease = await Host.UseAsync(registry => registry.ActiveFor(WorldAgent.FullName), resource, Cancel);
        Assert.NotNull(lease);
        return await lease.Driver.Resources.ExecuteAsync(
            new ExecuteRequest
            {
                OperationId = id,
                Token = new FencingToken { Term = 1, Step = 1 },
                DriverGeneration = lease.Driver.Generation,
                Resource = resource,
                Agent = WorldAgent.FullName,
                Action = action,
                Timeout = TimeSpan.FromSeconds(60).ToDuration(),
            },
            cancellationToken: Cancel);
    }

    public async ValueTask DisposeAsync()
    {
        await State.DisposeAsync();
        _sockets.Dispose();
        foreach (var instance in _instances)
        {
            await instance.DisposeAsync();
        }

        Directory.Delete(Folder, recursive: true);
    }

    IReadOnlyList<AdoptedResource> IResourceInventory.ActiveBy(IReadOnlyCollection<string> agentClasses) =>
        [.. Inventory.Select(name => new AdoptedResource { Resource = name, Agent = WorldAgent.FullName })];

    Task<string> IHeartbeatHandover.HandOverAsync(
        DriverConnection old, DriverConnection successor, CancellationToken ct) =>
        RingsFail is null ? Task.FromResult("") : throw new SwapFailedException(RingsFail);

    Task IHeartbeatHandover.TakeBackAsync(DriverConnection old, CancellationToken ct)
    {
        RingsBack.Add(old);
        return Task.CompletedTask;
    }
}
