using Grpc.Core;
using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Drivers;

/// <summary>
/// Queues the calls to a driver's instances while a swap is in progress. A call that is running for a key on one
/// instance keeps calls for that key from every other instance.
/// </summary>
internal sealed class DriverQueue(KernelContext context)
{
    /// <summary>Calls that may wait; more than a node has resources.</summary>
    private const int WaitingMax = 8192;

    private readonly List<(string Key, DriverConnection Driver, Task Ended)> _calls = [];
    private TaskCompletionSource? _held;

    public bool IsHeld => _held is not null;

    public int UnderWay => _calls.Count;

    public int Waiting { get; private set; }

    /// <summary>Waits until the queue is not held and no other instance works on the key.</summary>
    /// <exception cref="RpcException">RESOURCE_EXHAUSTED: too many wait already.</exception>
    public async Task<DriverLease> EnterAsync(string key, DriverConnection driver, CancellationToken ct)
    {
        while ((_held?.Task ?? _calls.Find(call => call.Key == key && call.Driver != driver).Ended) is { } obstacle)
        {
            if (Waiting >= WaitingMax)
            {
                throw new RpcException(new Status(
                    StatusCode.ResourceExhausted, $"{WaitingMax} operations wait for a driver that is being replaced"));
            }

            Waiting++;
            await obstacle.WaitHereAsync(ct).Ended();
            Waiting--;
            ct.ThrowIfCancellationRequested();
        }

        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _calls.Add((key, driver, ended.Task));
        return new DriverLease(driver, () => context.Spawn(context.InvokeAsync(Leave)));

        void Leave()
        {
            _calls.RemoveAll(call => call.Ended == ended.Task);
            ended.TrySetResult();
        }
    }

    /// <summary>Lets nothing pass until <see cref="Release"/>.</summary>
    public void Hold() => _held ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);

    public void Release()
    {
        _held?.SetResult();
        _held = null;
    }

    /// <summary>Waits until nothing is under way at an instance that gets no new calls.</summary>
    public async Task DrainAsync(DriverConnection driver, CancellationToken ct)
    {
        while (_calls.Find(call => call.Driver == driver).Ended is { } ended)
        {
            await ended.WaitHereAsync(ct);
        }
    }
}
