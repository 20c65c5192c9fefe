using System.Diagnostics;

namespace Microkernel.Consensus.Hosting;

/// <summary>A queue from which one thread takes all that is there at once.</summary>
internal sealed class WorkQueue<T>
{
    private readonly Lock _lock = new();
    private readonly Futex _taker = new();
    private List<T> _items = [];
    private List<T> _spare = [];
    private bool _isClosed;

    /// <summary>Items that wait.</summary>
    public int Count
    {
        get
        {
            lock (_lock)
            {
                return _items.Count;
            }
        }
    }

    /// <summary>Adds an item; false when the queue is closed.</summary>
    /// <param name="item">The item.</param>
    /// <param name="wakes">False lets it wait for the next item, or for the taker's timeout.</param>
    public bool Add(T item, bool wakes = true)
    {
        lock (_lock)
        {
            if (_isClosed)
            {
                return false;
            }

            _items.Add(item);
        }

        if (wakes)
        {
            _taker.Wake();
        }

        return true;
    }

    /// <summary>
    /// Waits for items, at most so many milliseconds (-1: without end), and takes them all; empty when the time is up,
    /// null when the queue is closed and empty. The list is valid until the next call.
    /// </summary>
    public List<T>? TakeAll(int timeoutMs = Timeout.Infinite)
    {
        // An item that the last call took may wake this one.
        for (var began = Stopwatch.GetTimestamp(); ArmIfEmpty();)
        {
            var leftMs = timeoutMs - (long)Stopwatch.GetElapsedTime(began).TotalMilliseconds;
            if (timeoutMs != Timeout.Infinite && leftMs <= 0)
            {
                break;
            }

            _taker.Sleep(timeoutMs == Timeout.Infinite ? timeoutMs : (int)leftMs);
        }

        lock (_lock)
        {
            if (_items.Count == 0 && _isClosed)
            {
                return null;
            }

            _spare.Clear();
            (_items, _spare) = (_spare, _items);
            return _spare;
        }
    }

    /// <summary>Takes no more items.</summary>
    public void Close()
    {
        lock (_lock)
        {
            _isClosed = true;
        }

        _taker.Wake();
    }

    private bool ArmIfEmpty()
    {
        lock (_lock)
        {
            if (_items.Count > 0 || _isClosed)
            {
                return false;
            }

            _taker.Arm();
            return true;
        }
    }
}
