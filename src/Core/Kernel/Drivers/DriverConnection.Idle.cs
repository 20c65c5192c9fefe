using System.Net.Sockets;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Threading;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Kernel.Drivers;

// An idle driver stays the active instance, under the same generation: a call starts it, and waits for that.
internal sealed partial class DriverConnection
{
    /// <summary>One that takes longer is unreachable, and is dialled like any other.</summary>
    private static readonly TimeSpan WakeTimeout = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan WakePollInterval = TimeSpan.FromMilliseconds(10);

    private readonly IdleGate _gate = new(time);
    private TaskCompletionSource<TimeSpan> _idleOffered = new();

    /// <summary>Whether its program has ended until it is needed.</summary>
    public bool IsIdle { get; private set; }

    /// <summary>Makes it idle, unless it was called within some time or refuses.</summary>
    public void OfferIdle(TimeSpan unused) => context.Post(() => _idleOffered.TrySetResult(unused));

    /// <summary>Starts it if it is idle; counts as a call. The calls of other threads enter the kernel here.</summary>
    public Task WakeAsync() => context.InvokeAsync(_gate.UseAsync);

    /// <summary>Watches as <see cref="WatchAsync"/> does; also returns when the driver was idle and is back.</summary>
    private async Task WatchOrIdleAsync(CancellationToken ct)
    {
        using var watching = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var watch = WatchAsync(watching.Token);
        while (Handshake!.CanIdle && await Task.WhenAny(watch, _idleOffered.Task) != watch)
        {
            var unused = await _idleOffered.Task;
            _idleOffered = new TaskCompletionSource<TimeSpan>();
            if (State != DriverState.Active || !_gate.TryClose(unused))
            {
                continue;
            }

            try
            {
                if (await TryIdleAsync(watching.Cancel, ct))
                {
                    await ResumeAsync(ct);
                    return;
                }
            }
            finally
            {
                IsIdle = false;
                _gate.Open();
            }
        }
        await watch;
    }

    /// <summary>Returns false if the driver keeps running, and otherwise true once it is wanted again.</summary>
    /// <exception cref="IOException">Its process has ended.</exception>
    private async Task<bool> TryIdleAsync(Action endWatch, CancellationToken ct)
    {
        using var line = await RequestIdleAsync(ct);

        // The connection decides, not the answer: a driver that has connected stops even if its answer is lost.
        if (line is null || !await context.OffloadAsync(line.TryAccept))
        {
            return false;
        }

        endWatch();
        IsIdle = true;
        LogIdle(logger, Name);
        registry.OnChanged(this);
        var exit = line.WaitForExitAsync(ct);
        if (await Task.WhenAny(exit, _gate.Wanted.WaitHereAsync(ct)) == exit)
        {
            throw new IOException("its process ended while it was idle");
        }

        return true;
    }

    private async Task<IIdleLine?> RequestIdleAsync(CancellationToken ct)
    {
        IIdleLine? line = null;
        try
        {
            line = await context.OffloadAsync(() => sockets.ListenForIdle(SocketPath));
            var request = new IdleRequest { DriverGeneration = Generation };
            await Ungated.IdleAsync(request, deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
        }
        catch (Exception e) when (e is RpcException or SocketException or IOException or UnauthorizedAccessException)
        {
            LogNotIdle(logger, Name, e.Message);
        }

        return line;
    }

    private async Task ResumeAsync(CancellationToken ct)
    {
        var began = time.GetTimestamp();
        var former = Handshake!.InstanceId;
        while (!await TryGreetSuccessorAsync(former, ct))
        {
            if (time.GetElapsedTime(began) > WakeTimeout)
            {
                throw new IOException($"it did not start within {WakeTimeout.TotalSeconds} s after it was idle");
            }

            // On a busy host, polling must leave the processor to the driver.
            await Task.Delay(WakePollInterval + (time.GetElapsedTime(began) / 10), time, ct);
        }
        await Ungated.ActivateAsync(
            new ActivateRequest { Generation = Generation, Activation = Activation.Active },
            deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
        IsIdle = false;
        registry.OnChanged(this);
    }

    /// <summary>A driver that is wanted at once may still be stopping.</summary>
    private async Task<bool> TryGreetSuccessorAsync(string former, CancellationToken ct)
    {
        if (!await context.OffloadAsync(() => sockets.Exists(SocketPath)))
        {
            return false;
        }

        try
        {
            await HandshakeAsync(ct);
            return Handshake!.InstanceId != former;
        }
        catch (RpcException)
        {
            return false;
        }
    }

    [LoggerMessage(1008, LogLevel.Information, "Driver {Name} is idle: nothing needs it", EventName = "DriverIdle")]
    private static partial void LogIdle(ILogger logger, string name);

    [LoggerMessage(1009, LogLevel.Debug, "Driver {Name} keeps running: {Reason}", EventName = "DriverNotIdle")]
    private static partial void LogNotIdle(ILogger logger, string name, string reason);
}
