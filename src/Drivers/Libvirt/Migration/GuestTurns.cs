using System.Collections.Concurrent;

namespace Microkernel.Drivers.Libvirt.Migration;

/// <summary>Lets one at a time work on a guest: an action, an incoming migration, or the recovery from one.</summary>
internal sealed class GuestTurns
{
    private readonly ConcurrentDictionary<string, Turn> _taken = [];

    /// <summary>Returns null while somebody else has the turn.</summary>
    public Turn? TryTake(string guest)
    {
        var turn = new Turn(() => _taken.TryRemove(guest, out _));
        return _taken.TryAdd(guest, turn) ? turn : null;
    }

    /// <summary>Waits for the turn.</summary>
    /// <param name="guest">Its name.</param>
    /// <param name="interrupts">Whether work in the background is told to end. Actions always run to their end.</param>
    /// <param name="deadline">Ends the waiting.</param>
    public async Task<Turn> TakeAsync(string guest, bool interrupts, CancellationToken deadline)
    {
        while (true)
        {
            if (TryTake(guest) is { } turn)
            {
                return turn;
            }

            if (_taken.TryGetValue(guest, out var other))
            {
                if (interrupts)
                {
                    other.Interrupt();
                }

                await other.Ended.WaitAsync(deadline);
            }
        }
    }

    public void InterruptAll()
    {
        foreach (var turn in _taken.Values)
        {
            turn.Interrupt();
        }
    }

    /// <summary>One turn, until it is disposed.</summary>
    internal sealed class Turn(Action release) : IDisposable
    {
        private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

#pragma warning disable CA2213 // It has no timer to free, and an interruption may come after the turn's end.
        private readonly CancellationTokenSource _interrupted = new();
#pragma warning restore CA2213

        public CancellationToken Interrupted => _interrupted.Token;

        public Task Ended => _ended.Task;

        public void Interrupt() => _ = _interrupted.CancelAsync();

        public void Dispose()
        {
            release();
            _ended.SetResult();
        }
    }
}
