using System.Diagnostics;

namespace Simulation.Running;

/// <summary>Runs seeds in their order on several threads, each world in one, and tells how it goes.</summary>
/// <param name="run">Runs one; returns what went wrong, null when nothing did.</param>
/// <param name="first">The first.</param>
/// <param name="count">How many.</param>
/// <param name="threads">How many at once.</param>
/// <param name="output">Told how it goes.</param>
internal sealed class ManySeeds(Func<int, string?> run, int first, long count, int threads, TextWriter output)
{
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(10);
    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private readonly Lock _lock = new();
    private long _next;
    private long _done;
    private long _failed;
    private TimeSpan _told;
    private string? _failure;

    /// <summary>Whether failures are printed as they come, and do not end the run.</summary>
    public bool KeepsGoing { get; init; }

    /// <summary>Runs until all are done or one fails; returns what the failure was.</summary>
    public string? Run(CancellationToken cancellationToken)
    {
        var workers = Enumerable.Range(0, threads)
            .Select(_ => new Thread(() => Work(cancellationToken)) { IsBackground = true }).ToList();
        workers.ForEach(worker => worker.Start());
        workers.ForEach(worker => worker.Join());
        Tell();
        return _failed > 0 ? $"{_failed} failed; --replay SEED prints the story of one." : _failure;
    }

    private void Work(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested && Volatile.Read(ref _failure) is null)
        {
            var number = Interlocked.Increment(ref _next) - 1;
            if (number >= count)
            {
                return;
            }

            var failure = run(checked((int)(first + number)));
            lock (_lock)
            {
                _done++;
                if (failure is not null && KeepsGoing)
                {
                    _failed++;
                    output.WriteLine(failure);
                }
                else
                {
                    _failure ??= failure;
                }

                if (_watch.Elapsed - _told > Period)
                {
                    _told = _watch.Elapsed;
                    Tell();
                }
            }
        }
    }

    private void Tell() => output.WriteLine(
        $"{_done} of {count} seeds, {_done / _watch.Elapsed.TotalSeconds:0.0} a second, {_watch.Elapsed:hh\\:mm\\:ss}");
}
