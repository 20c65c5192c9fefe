using System.Collections.Concurrent;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Kernel.Runtime;

/// <summary>The one loop of all controllers. No exception of a controller ends it (ADR 0046).</summary>
internal sealed class ControllerRuntime(
    KernelContext context, ClusterTracker tracker, IQuorum quorum, InternalErrors errors, TimeProvider time)
{
    private static readonly TimeSpan BackOffMax = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<string, long> _passes = new();

    /// <summary>A pass begins. An exception of a handler counts as the controller's.</summary>
    public event Action<Controller>? PassBegins;

    /// <summary>How many passes each controller has begun.</summary>
    public IReadOnlyDictionary<string, long> Passes => _passes;

    /// <summary>Creates the listed controllers of a scope, and runs them until they are cancelled.</summary>
    public Task RunAsync(IServiceProvider services, ControllerScope scope, CancellationToken ct) => RunAsync(
        [
            .. services.GetServices<ControllerEntry>().Where(entry => entry.Scope == scope)
                .Select(entry => (Controller)services.GetRequiredService(entry.Type)),
        ],
        ct);

    public Task RunAsync(IReadOnlyList<Controller> controllers, CancellationToken ct) => context.InvokeAsync(() =>
    {
        foreach (var controller in controllers)
        {
            Watch(controller, ct);
        }

        return Task.WhenAll(controllers.Select(controller => LoopAsync(controller, ct)));
    });

    /// <summary>A controller that fails to declare its triggers is woken by each change of store or quorum.</summary>
    private void Watch(Controller controller, CancellationToken ct)
    {
        var triggers = new Triggers(controller, tracker, quorum, errors, ct);
        try
        {
            controller.Watch(triggers);
        }
        catch (Exception e)
        {
            errors.Report(controller.GetType().Name, e);
            triggers.Store().Quorum();
        }
    }

    private async Task LoopAsync(Controller controller, CancellationToken ct)
    {
        var name = controller.GetType().Name;
        var failures = 0;
        Exception? last = null;
        while (!ct.IsCancellationRequested)
        {
            try
            {
                _passes[name] = _passes.GetValueOrDefault(name) + 1;
                PassBegins?.Invoke(controller);
                var wait = await controller.ReconcileAsync(tracker.Current, ct);
                failures = 0;
                last = null;
                await WaitAsync(controller, wait, ct);
            }
            catch (Exception e) when (!ct.IsCancellationRequested)
            {
                // What is unavailable is logged once, and retried at a steady rate: a failover may wait for it.
                var isExpected = InternalErrors.IsExpected(e);
                if (!isExpected || e.Message != last?.Message)
                {
                    errors.Report(name, e);
                }

                last = e;
                failures = isExpected ? 1 : failures + 1;
                await Task.Delay(Waits.BackOff(controller.RetryInterval, failures, BackOffMax), time, ct).Ended();
            }
            catch (Exception)
            {
                // What the controller was using may already have ended.
                return;
            }
        }
    }

    private async Task WaitAsync(Controller controller, TimeSpan? wait, CancellationToken ct)
    {
        if (wait <= TimeSpan.Zero)
        {
            controller.Wake();
        }

        var longest = wait > TimeSpan.Zero ? Polls.Align(wait.Value, time) : Timeout.InfiniteTimeSpan;
        var woken = controller.WakeUp.WaitAsync(longest, time, ct);
        if (woken.IsCompleted)
        {
            // A controller that always has work must not keep the others from their turns.
            await Task.Yield();
        }

        await woken.Ended();
    }
}
