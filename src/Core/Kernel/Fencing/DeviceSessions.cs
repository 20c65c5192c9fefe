using Microkernel.Kernel.Threading;

namespace Microkernel.Kernel.Fencing;

/// <summary>
/// This node's uses of fence devices. A check waits until its address is free, and gives way to any other use.
/// </summary>
internal sealed class DeviceSessions(TimeProvider time)
{
    private const int ChecksMax = 4;

    /// <summary>An agent that is killed leaves its session open, so a quick one may finish.</summary>
    private static readonly TimeSpan Respite = TimeSpan.FromSeconds(1);

    /// <summary>A cancelled call returns before the driver has killed its agent.</summary>
    private static readonly TimeSpan KillTime = TimeSpan.FromMilliseconds(250);

    private readonly List<Session> _open = [];

    /// <summary>Ends the checks at an address, and keeps new ones away until the result is disposed of.</summary>
    public async Task<IDisposable> ClaimAsync(DeviceAddress address)
    {
        var checks = _open.FindAll(one => one.IsCheck && one.Address.CompetesWith(address));
        var claim = Open(address, null);
        if (checks.Count > 0)
        {
            await Task.WhenAll(checks.Select(check => check.Closed)).WaitAsync(Respite, time).Ended();
        }

        if (checks.FindAll(_open.Contains) is [_, ..] slow)
        {
            slow.ForEach(check => check.Interrupt());
            await Task.Delay(KillTime, time);
        }

        return claim;
    }

    /// <summary>Runs a check in its turn; null if it had to give way.</summary>
    public async Task<T?> CheckAsync<T>(
        DeviceAddress address, Func<CancellationToken, Task<T>> check, CancellationToken ct)
        where T : class
    {
        while (_open.Exists(one => one.Address.CompetesWith(address)) || _open.Count(one => one.IsCheck) >= ChecksMax)
        {
            await Task.WhenAny(_open.Select(one => one.Closed)).WaitHereAsync(ct);
        }

        using var end = CancellationTokenSource.CreateLinkedTokenSource(ct);
        using var session = Open(address, end);
        try
        {
            return await check(end.Token);
        }
        catch (Exception e) when (e is OperationCanceledException or Grpc.Core.RpcException
            && end.IsCancellationRequested)
        {
            ct.ThrowIfCancellationRequested();
            return null;
        }
    }

    private Session Open(DeviceAddress address, CancellationTokenSource? end)
    {
        _open.Add(new Session(_open, address, end));
        return _open[^1];
    }

    private sealed class Session(List<Session> open, DeviceAddress address, CancellationTokenSource? end) : IDisposable
    {
        private readonly TaskCompletionSource _closed = new();

        public DeviceAddress Address => address;

        public bool IsCheck => end is not null;

        public Task Closed => _closed.Task;

        public void Interrupt() => end?.Cancel();

        public void Dispose()
        {
            open.Remove(this);
            _closed.TrySetResult();
        }
    }
}
