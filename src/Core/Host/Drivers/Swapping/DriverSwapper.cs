using Grpc.Core;
using Microkernel.Core.Drivers.Supervision;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.V1;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Core.Drivers.Swapping;

/// <summary>
/// Swaps drivers, when an operator asks and by itself when a newer version is attached; one swap of a driver at a time.
/// </summary>
internal sealed partial class DriverSwapper(
    DriverRegistry registry, DriverLauncher launcher, IResourceInventory inventory, IHeartbeatHandover heartbeat,
    SwapPolicy policy, DriverMetrics metrics, DriverEvents events, KernelContext context, TimeProvider time,
    ILogger<DriverSwapper> logger) : Controller
{
    private static readonly TimeSpan StartPollInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>Only a new arrival is swapped in by itself, so that an operator's downgrade stays.</summary>
    private readonly Queue<DriverConnection> _arrived = new();

    /// <summary>Instances whose swap has failed, and would fail again. An operator can still try.</summary>
    private readonly HashSet<string> _rejected = [];

    private CancellationToken _stopping;

    /// <summary>How long the steps may take.</summary>
    public SwapOptions Options { get; init; } = new();

    /// <summary>Swaps a driver. Any thread may call it.</summary>
    /// <param name="name">The driver.</param>
    /// <param name="target">What shall act instead.</param>
    /// <param name="manifest">How its program is started; null: as the running one was.</param>
    /// <param name="onlyNewer">Whether to keep the old one unless the new one's version is higher.</param>
    /// <param name="drainTimeout">How long the old one may take to finish; null for the default.</param>
    /// <param name="ct">Calls it off; the old instance then stays.</param>
    /// <exception cref="RpcException">FAILED_PRECONDITION: no instance acts, or a swap is under way; nothing was begun.
    /// NOT_FOUND: no such instance.</exception>
    public Task<SwapResult> SwapAsync(
        string name, SwapTarget target, DriverManifest? manifest, bool onlyNewer, TimeSpan? drainTimeout,
        CancellationToken ct) => context.InvokeAsync(() => registry.RunSwapAsync(name, async () =>
        {
            var old = registry.Active(name)
                ?? throw Refuse(StatusCode.FailedPrecondition,
                    $"driver {name} has no active instance: there is nothing to swap");
            var options = Options with { DrainTimeout = drainTimeout ?? Options.DrainTimeout };
            var began = time.GetTimestamp();
            var (result, to) = target.Program is { } program
                ? await StartAndSwapAsync(old, program, manifest, onlyNewer, options, ct)
                : await SwapToAttachedAsync(old, target.Instance!, options, ct);
            metrics.SwapEnded(name, result.Swapped, time.GetElapsedTime(began));
            events.SwapEnded(name, old.Handshake!.Version, to, result);
            return result;
        }));

    public override void Watch(Triggers on) => registry.ObserverGreeted += observer =>
    {
        // A swap that is under way has most often started this very instance.
        if (policy.IsAutomatic && !registry.IsSwapping(observer.Name))
        {
            _arrived.Enqueue(observer);
            Wake();
        }
    };

    public override Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        _stopping = ct;
        while (_arrived.TryDequeue(out var observer))
        {
            context.Spawn(SwapIfNewerAsync(observer, ct));
        }

        return Task.FromResult<TimeSpan?>(null);
    }

    private async Task<(SwapResult, string)> SwapToAttachedAsync(
        DriverConnection old, string instance, SwapOptions options, CancellationToken ct)
    {
        var successor = registry.Drivers.FirstOrDefault(
                driver => driver.Name == old.Name && driver.InstanceName == instance && driver != old)
            ?? throw Refuse(StatusCode.NotFound, $"driver {old.Name} has no other instance '{instance}'");
        // The supervisor of the old one ends it; until then it stands by.
        return (await RunAsync(old, successor, options, ct), successor.Handshake?.Version ?? "");
    }

    private async Task<(SwapResult, string)> StartAndSwapAsync(
        DriverConnection old, DriverProgram program, DriverManifest? manifest, bool onlyNewer, SwapOptions options,
        CancellationToken ct)
    {
        // An idle process has the arguments of a shell.
        await old.WakeAsync();
        DriverProcess process;
        Task<int> exited;
        try
        {
            (process, exited) = await context.OffloadAsync(
                () => launcher.Start(old.Name, program, manifest?.Arguments ?? ArgumentsOf(old), manifest));
        }
        catch (ToolStartException e)
        {
            return (new SwapResult(false, e.Message, []), "");
        }
        var result = new SwapResult(false, "it was cancelled", []);
        var version = "";
        try
        {
            var successor = await WaitUntilGreetedAsync(process, exited, options, ct);
            version = successor.Handshake!.Version;
            result = successor.State == DriverState.Active ? result
                : onlyNewer && !SemanticVersion.IsNewer(version, old.Handshake!.Version)
                ? new SwapResult(false,
                    $"{program.Path} is version {version}, which is not newer than {old.Handshake!.Version}", [])
                : await RunAsync(old, successor, options, ct);
        }
        catch (SwapFailedException e)
        {
            result = new SwapResult(false, e.Message, []);
        }
        finally
        {
            // The node's only instance is kept, even though it was not compared with one that has died meanwhile.
            var started = registry.Find(old.Name, process.Instance);
            if (started is { IsAttached: true } && (started.State == DriverState.Active || !old.IsAttached))
            {
                result = new SwapResult(true, "", result.Steps);
            }

            if (!result.Swapped)
            {
                await context.OffloadAsync(() => ProcessTable.Terminate(process.ProcessId, process.Started));
            }
        }
        if (result.Swapped)
        {
            await context.OffloadAsync(() => End(old));
        }

        return (result, version);
    }

    private async Task<SwapResult> RunAsync(
        DriverConnection old, DriverConnection successor, SwapOptions options, CancellationToken ct)
    {
        // The core's own end calls it off as well: the old instance stays.
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, _stopping);
        return await new DriverSwap(old, successor, registry, inventory, heartbeat, options, time, logger)
            .RunAsync(either.Token);
    }

    private async Task<DriverConnection> WaitUntilGreetedAsync(
        DriverProcess process, Task<int> exited, SwapOptions options, CancellationToken ct)
    {
        var began = time.GetTimestamp();
        while (time.GetElapsedTime(began) < options.StartTimeout)
        {
            var found = registry.Find(process.Name, process.Instance);
            if (found?.State is DriverState.Observer or DriverState.Active)
            {
                return found;
            }

            if (found?.State == DriverState.Refused)
            {
                throw new SwapFailedException($"it was refused: {found.Reason}");
            }

            if (exited.IsCompleted)
            {
                throw new SwapFailedException(
                    $"{process.Program.Path} exited with code {await exited}; its output is in the core's log");
            }

            await Task.Delay(StartPollInterval, time, ct);
        }

        throw new SwapFailedException(
            $"{process.Program.Path} was not attached within {options.StartTimeout.TotalSeconds} s of its start");
    }

    /// <summary>The options that the running instance was started with, without those that are its own.</summary>
    private static List<string> ArgumentsOf(DriverConnection driver)
    {
        var own = new List<string>();
        var all = ProcessTable.ArgumentsOf((int)driver.Handshake!.Pid) ?? [];
        for (var i = 0; i < all.Count; i++)
        {
            if (all[i] is "--instance" or "--driver-dir")
            {
                i++;
            }
            else if (!all[i].StartsWith("--instance=", StringComparison.Ordinal) &&
                !all[i].StartsWith("--driver-dir=", StringComparison.Ordinal))
            {
                own.Add(all[i]);
            }
        }
        return own;
    }

    /// <summary>Asks the process of an instance that acts no more to end; the kernel says which one serves its
    /// socket.</summary>
    private void End(DriverConnection old)
    {
        if (old.ServedBy is not { } processId || ProcessTable.StartOf(processId) is not { } started)
        {
            return;
        }

        LogEnds(logger, old.Name, old.InstanceName, processId);
        ProcessTable.Terminate(processId, started);
    }

    private async Task SwapIfNewerAsync(DriverConnection observer, CancellationToken ct)
    {
        var offered = observer.Handshake!;
        if (registry.Active(observer.Name) is not { } acting || _rejected.Contains(offered.InstanceId)
            || !SemanticVersion.IsNewer(offered.Version, acting.Handshake!.Version))
        {
            return;
        }

        var target = new SwapTarget(observer.InstanceName, null);
        var result = await SwapAsync(observer.Name, target, null, onlyNewer: true, null, ct);
        if (!result.Swapped)
        {
            _rejected.Add(offered.InstanceId);
        }
    }

    private static RpcException Refuse(StatusCode code, string message) => new(new Status(code, message));

    [LoggerMessage(1025, LogLevel.Information, "Driver {Name}: instance {Instance} (pid {Pid}) may end",
        EventName = "OldInstanceEnds")]
    private static partial void LogEnds(ILogger logger, string name, string instance, int pid);
}
