using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Threading;

namespace Microkernel.Core.Drivers.Swapping;

/// <summary>
/// Replaces the active instance of a driver by another one that is attached and observes. No resource is stopped; on
/// any failure the old instance acts as before.
/// </summary>
/// <remarks>
/// What runs resources holds new operations back until the old instance has finished; a fence device must never wait so
/// long, so a fencing driver's new instance acts at once and the old one finishes its fence actions beside it. The
/// queue keeps one device from being used by both.
/// </remarks>
internal sealed partial class DriverSwap(
    DriverConnection old, DriverConnection successor, DriverRegistry registry, IResourceInventory inventory,
    IHeartbeatHandover heartbeat, SwapOptions options, TimeProvider time, ILogger logger)
{
    private readonly List<SwapStep> _steps = [];
    private bool _disagrees;
    private bool _drained;
    private bool _activated;
    private bool _handingOver;

    /// <summary>Runs the swap to its end. Cancelling it early counts as a failure: the old instance stays.</summary>
    public async Task<SwapResult> RunAsync(CancellationToken ct)
    {
        var queue = registry.QueueOf(old.Name);
        try
        {
            var resources = inventory.ActiveBy(old.Handshake!.AgentClasses);
            await StepAsync("handshake", () =>
                SuccessorCheck.CheckAsync(old, successor, resources, options.CallTimeout, time, ct));
            var doubtful = resources;
            await StepAsync("adopt", async () =>
            {
                var differences = await ResourceComparison.CompareAsync(
                    old, successor, resources, options.LookTimeout, time, ct);
                // What is being started or stopped just now is looked at again when nothing is under way.
                doubtful = [.. differences.Select(difference => difference.Resource)];
                return $"{resources.Count} resources probed by both instances, {doubtful.Count} to be probed again";
            });
            queue.Hold();
            if (old.Has(Capability.Resources))
            {
                await FinishAndCompareAsync(queue, doubtful, ct);
            }

            await StepAsync("activate", () => ActivateAsync(ct));
            if (old.Has(Capability.Heartbeat))
            {
                _handingOver = true;
                await StepAsync("rings", () => heartbeat.HandOverAsync(old, successor, ct));
            }
        }
        catch (Exception e) when (e is SwapFailedException or RpcException or IOException or OperationCanceledException)
        {
            var reason = Reason(e);
            await GoBackAsync();
            LogRolledBack(logger, old.Name, successor.InstanceName, reason);
            return new SwapResult(false, reason, _steps) { Disagrees = _disagrees };
        }
        finally
        {
            queue.Release();
        }

        await LetGoAsync();
        LogSwapped(logger, old.Name, old.InstanceName, successor.InstanceName);
        return new SwapResult(true, "", _steps);
    }

    private async Task FinishAndCompareAsync(
        DriverQueue queue, IReadOnlyList<AdoptedResource> doubtful, CancellationToken ct)
    {
        await StepAsync("drain", async () =>
        {
            var underWay = queue.UnderWay;
            await FinishAsync(queue, ct);
            return $"{underWay} operations finished, new ones wait";
        });
        if (doubtful.Count == 0)
        {
            return;
        }

        await StepAsync("compare", async () =>
        {
            var differences = await ResourceComparison.CompareAsync(
                old, successor, doubtful, options.LookTimeout, time, ct);
            if (differences.Count > 0)
            {
                _disagrees = true;
                throw new SwapFailedException(
                    $"the two see {differences.Count} resources differently; the old one sees "
                        + $"{differences[0].Difference}");
            }

            return $"{doubtful.Count} resources probed again by both instances";
        });
    }

    /// <summary>Lets the old instance finish. Calls first: one that is on its way there must not find it
    /// draining.</summary>
    private async Task FinishAsync(DriverQueue queue, CancellationToken ct)
    {
        using var over = new CancellationTokenSource(options.DrainTimeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, over.Token);
        try
        {
            await queue.DrainAsync(old, either.Token);
        }
        catch (OperationCanceledException) when (over.IsCancellationRequested)
        {
            throw new SwapFailedException(
                $"the old instance still had operations under way after {options.DrainTimeout.TotalSeconds} s");
        }
        // Also when it fails it may have been told: it is taken back by an activation.
        _drained = true;
        await old.Control.DrainAsync(
            new DrainRequest(), deadline: time.DeadlineAfter(options.DrainTimeout), cancellationToken: ct);
    }

    private async Task<string> ActivateAsync(CancellationToken ct)
    {
        _activated = true;
        await registry.ActivateAsync(successor, Activation.Active, ct);
        var health = await successor.Control.GetHealthAsync(
            new GetHealthRequest(), deadline: time.DeadlineAfter(options.CallTimeout), cancellationToken: ct);
        if (health.Health?.State == Health.Types.State.Unhealthy)
        {
            throw new SwapFailedException($"it is not healthy: {string.Join("; ", health.Health.Problems)}");
        }

        return $"generation {successor.Generation}";
    }

    /// <summary>Fences the new instance off where it may have been activated, and has the old one act as
    /// before.</summary>
    private async Task GoBackAsync()
    {
        if (_activated)
        {
            await TryAsync("fence the new instance off", () => ObserveAsync(successor));
        }

        if (_activated || _drained)
        {
            await TryAsync("activate the old instance again", () =>
                registry.ActivateAsync(old, Activation.Active, CancellationToken.None));
        }

        if (_handingOver)
        {
            await TryAsync("give the old instance its rings back", () =>
                heartbeat.TakeBackAsync(old, CancellationToken.None));
        }
    }

    /// <summary>The old instance acts no more; what it has under way continues to its end.</summary>
    private async Task LetGoAsync()
    {
        await TryAsync("make the old instance an observer", () => StepAsync("let go", async () =>
        {
            // Before it observes: what waits for its turn there would be refused afterwards.
            if (!_drained)
            {
                await FinishAsync(registry.QueueOf(old.Name), CancellationToken.None);
            }

            await ObserveAsync(old);
            return "the old instance has finished and only observes";
        }));
    }

    private Task ObserveAsync(DriverConnection driver) =>
        registry.ActivateAsync(driver, Activation.Observer, CancellationToken.None);

    private async Task StepAsync(string name, Func<Task<string>> step)
    {
        var began = time.GetTimestamp();
        var detail = await step();
        _steps.Add(new SwapStep(name, detail, time.GetElapsedTime(began)));
        LogStep(logger, old.Name, name, detail);
    }

    private async Task TryAsync(string what, Func<Task> act)
    {
        try
        {
            await act();
        }
        catch (Exception e) when (e is RpcException or IOException or SwapFailedException)
        {
            LogTrouble(logger, old.Name, what, Reason(e));
        }
    }

    private static string Reason(Exception e) => e switch
    {
        RpcException rpc => rpc.Status.Detail,
        OperationCanceledException => "it was cancelled",
        _ => e.Message,
    };

    [LoggerMessage(1020, LogLevel.Information, "Swap of driver {Name}: {Step}: {Detail}", EventName = "SwapStep")]
    private static partial void LogStep(ILogger logger, string name, string step, string detail);

    [LoggerMessage(1021, LogLevel.Information, "Driver {Name}: instance {Successor} acts in the place of {Old}",
        EventName = "DriverSwapped")]
    private static partial void LogSwapped(ILogger logger, string name, string old, string successor);

    [LoggerMessage(1022, LogLevel.Warning, "Driver {Name} was not swapped for instance {Successor}: {Reason}",
        EventName = "DriverSwapRolledBack")]
    private static partial void LogRolledBack(ILogger logger, string name, string successor, string reason);

    [LoggerMessage(1023, LogLevel.Warning, "Swap of driver {Name}: could not {What}: {Reason}", EventName =
        "SwapTrouble")]
    private static partial void LogTrouble(ILogger logger, string name, string what, string reason);
}
