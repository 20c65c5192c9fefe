using Microkernel.Consensus.Hosting;
using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Transport.Links;

/// <summary>
/// Writes frames in order and never blocks: a small one on the caller's thread, large ones and all behind them on a
/// thread that is started for the first.
/// </summary>
/// <param name="socket">Is shut down when a write fails; the reader finds out why.</param>
/// <param name="stream">The socket, or TLS on it.</param>
/// <param name="threadStarted">Called first on the thread.</param>
internal sealed class LinkWriter(LinkSocket socket, Stream stream, Action? threadStarted)
{
    private const int SmallBytesMax = 64 * 1024;

    /// <summary>Twice Raft's window; frames behind so many bytes are dropped.</summary>
    private const long WaitingBytesMax = 32 * 1024 * 1024;

    private readonly Lock _lock = new();
    private readonly WorkQueue<(LinkFrame? Frame, int Size)> _queue = new();
    private Thread? _thread;
    private bool _isClosed;
    private int _waiting;
    private long _waitingBytes;

    public void Write(LinkFrame frame)
    {
        var size = frame.CalculateSize();
        lock (_lock)
        {
            if (_isClosed)
            {
                return;
            }

            if (_waiting > 0 || size > SmallBytesMax)
            {
                Enqueue(frame, size);
            }
            else if (TryWrite(frame, size, drains: false) && socket.HasUnsent)
            {
                Enqueue(null, 0);
            }
        }
    }

    /// <summary>Returns when nothing is written any more; the socket must have been shut down.</summary>
    public void Close()
    {
        lock (_lock)
        {
            _isClosed = true;
        }

        _queue.Close();
        _thread?.Join();
    }

    private void Enqueue(LinkFrame? frame, int size)
    {
        if (_waitingBytes > WaitingBytesMax)
        {
            return;
        }

        _queue.Add((frame, size));
        (_waiting, _waitingBytes) = (_waiting + 1, _waitingBytes + size);
        if (_thread is null)
        {
            _thread = new Thread(Run, Link.StackBytes) { Name = "raft-send", IsBackground = true };
            _thread.Start();
        }
    }

    private void Run()
    {
        threadStarted?.Invoke();
        while (_queue.TakeAll() is { } frames)
        {
            foreach (var (frame, size) in frames)
            {
                if (!TryWrite(frame, size, drains: true))
                {
                    return;
                }

                lock (_lock)
                {
                    (_waiting, _waitingBytes) = (_waiting - 1, _waitingBytes - size);
                }
            }

            frames.Clear();
        }
    }

    private bool TryWrite(LinkFrame? frame, int size, bool drains)
    {
        try
        {
            if (frame is not null)
            {
                LinkFrames.Write(stream, frame, size);
            }

            if (drains)
            {
                socket.Drain();
            }

            return true;
        }
        catch (Exception exception) when (LinkFrames.IsBreak(exception))
        {
            socket.Shutdown();
            return false;
        }
    }
}
