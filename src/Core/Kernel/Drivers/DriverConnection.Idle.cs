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

    private static readonly TimeSpan WakeLookInterval = TimeSpan.FromMilliseconds(10);

    private readonly IdleGate _gate;
    private TaskCompletionSource<TimeSpan> _idleOffered = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isIdle;

    /// <summary>Whether its program has ended until it is needed.</summary>
    public bool IsIdle => _isIdle;

    /// <summary>Has it become idle, unless it was called within some time or refuses.</summary>
    public void OfferIdle(TimeSpan unused) => _idleOffered.TrySetResult(unused);

    /// <summary>Starts it if it is idle; counts as a call.</summary>
    public Task WakeAsync() => _gate.UseAsync();

    /// <summary>Watches as <see cref="WatchAsync"/> does; also returns when the driver was idle and is back.</summary>
    private async Task WatchOrIdleAsync()
    {
        var watch = WatchAsync();
        while (Handshake!.CanIdle && await Task.WhenAny(watch, _idleOffered.Task) != watch)
        {
            var unused = await _idleOffered.Task;
            _idleOffered = new TaskCompletionSource<TimeSpan>(TaskCreationOptions.RunContinuationsAsynchronously);
            if (State != DriverState.Active || !_gate.TryClose(unused))
            {
                continue;
            }

            try
            {
                if (await AskToIdleAsync() is { } line)
                {
                    // The watch fails as the driver stops, which means nothing now.
                    await IdleAsync(line);
                    await ResumeAsync();
                    return;
                }
            }
            finally
            {
                _isIdle = false;
                _gate.Open();
            }
        }
        await watch;
    }

    /// <summary>Returns the connection on which the driver waits; null when it keeps running.</summary>
    private async Task<Socket?> AskToIdleAsync()
    {
        var path = Path.ChangeExtension(SocketPath, ".idle");
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            _sockets.Delete(path);
            listener.Bind(new UnixDomainSocketEndPoint(path));
            listener.Listen();
            await _ungated.IdleAsync(
                new IdleRequest { DriverGeneration = Generation }, deadline: _time.DeadlineAfter(CallTimeout),
                cancellationToken: _stop.Token);
            return listener.Poll(TimeSpan.Zero, SelectMode.SelectRead) ? await listener.AcceptAsync(_stop.Token) : null;
        }
        catch (Exception e) when (e is RpcException or SocketException or IOException or UnauthorizedAccessException)
        {
            LogNotIdle(_logger, Name, e.Message);
            return null;
        }
    }

    /// <summary>Waits until the driver is wanted, and then closes the line, which starts it.</summary>
    /// <exception cref="IOException">Its process has ended.</exception>
    private async Task IdleAsync(Socket line)
    {
        using (line)
        {
            _isIdle = true;
            LogIdle(_logger, Name);
            _observer.OnChanged(this);
            var ended = line.ReceiveAsync(new byte[1], _stop.Token).AsTask();
            if (await Task.WhenAny(ended, _gate.Wanted) == ended)
            {
                throw new IOException("its process ended while it was idle");
            }

            // To dispose of it during a read would reset the connection.
            line.Shutdown(SocketShutdown.Both);
        }
    }

    private async Task ResumeAsync()
    {
        var (began, former) = (_time.GetTimestamp(), Handshake!.InstanceId);
        while (!await TryGreetSuccessorAsync(former))
        {
            if (_time.GetElapsedTime(began) > WakeTimeout)
            {
                throw new IOException($"it did not start within {WakeTimeout.TotalSeconds} s after it was idle");
            }

            // On a busy host the looks must leave the processor to the driver.
            await Task.Delay(WakeLookInterval + (_time.GetElapsedTime(began) / 10), _time, _stop.Token);
        }
        await _ungated.ActivateAsync(
            new ActivateRequest { Generation = Generation, Activation = Activation.Active },
            deadline: _time.DeadlineAfter(CallTimeout), cancellationToken: _stop.Token);
        _isIdle = false;
        _observer.OnChanged(this);
    }

    /// <summary>A driver that is wanted at once may still be stopping.</summary>
    private async Task<bool> TryGreetSuccessorAsync(string former)
    {
        if (!_sockets.Exists(SocketPath))
        {
            return false;
        }

        try
        {
            await HandshakeAsync();
            return Handshake!.InstanceId != former;
        }
        catch (RpcException)
        {
            return false;
        }
    }
}
