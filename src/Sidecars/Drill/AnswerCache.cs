using System.Collections.Concurrent;
using Microkernel.V1;

namespace Microkernel.Drill;

/// <summary>
/// Keeps what agents, hosts and fence devices answered, so that a change does not have all of them asked again.
/// </summary>
/// <param name="interval">Time between two drills, and so how long a good answer is reused.</param>
/// <param name="time">The clock.</param>
internal sealed class AnswerCache(TimeSpan interval, TimeProvider time) : IDisposable
{
    private const int KeptIntervals = 3;

    private readonly ConcurrentDictionary<string, (object Answer, long At)> _answers = new();
    private readonly ConcurrentDictionary<string, SemaphoreSlim> _turns = new();

    public TimeSpan Interval => interval;

    public bool Has(string key) => _answers.ContainsKey(key);

    /// <summary>Returns an answer that the drill may reuse, or asks.</summary>
    /// <param name="drill">Says what may be reused.</param>
    /// <param name="key">Changes with anything declared that the answer depends on.</param>
    /// <param name="queue">Its name, and how many of its questions are asked at a time.</param>
    /// <param name="ask">Asks; an exception is not kept.</param>
    /// <param name="isGood">A bad answer is reused by previews only.</param>
    /// <param name="ct">Ends the wait.</param>
    public async Task<T> GetAsync<T>(
        RunDrillRequest drill, string key, (string Name, int AtOnce) queue, Func<Task<T>> ask, Func<T, bool> isGood,
        CancellationToken ct)
        where T : class
    {
        if (_answers.TryGetValue(key, out var kept) && kept.Answer is T known &&
            (drill.Preview || (drill.ReuseAnswers && isGood(known) && time.GetElapsedTime(kept.At) < interval)))
        {
            return known;
        }

        var turn = _turns.GetOrAdd(queue.Name, _ => new SemaphoreSlim(queue.AtOnce));
        await turn.WaitAsync(ct);
        try
        {
            var answer = await ask();
            _answers[key] = (answer, time.GetTimestamp());
            return answer;
        }
        finally
        {
            turn.Release();
        }
    }

    /// <summary>Returns the last answer to a question that has no queue, if that will do; otherwise asks.</summary>
    public async Task<T> LastOrAskAsync<T>(bool mayReuse, string key, Func<Task<T>> ask)
        where T : class
    {
        if (mayReuse && _answers.TryGetValue(key, out var kept) && kept.Answer is T known)
        {
            return known;
        }

        var answer = await ask();
        _answers[key] = (answer, time.GetTimestamp());
        return answer;
    }

    /// <summary>Drops answers about what is no longer declared.</summary>
    public void Trim()
    {
        foreach (var old in _answers.Where(pair => time.GetElapsedTime(pair.Value.At) > interval * KeptIntervals))
        {
            _answers.TryRemove(old);
        }
    }

    public void Dispose()
    {
        foreach (var turn in _turns.Values)
        {
            turn.Dispose();
        }
    }
}
