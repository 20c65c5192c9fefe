using Grpc.Core;

namespace Microkernel.Store.External;

/// <summary>
/// A hedged request: asks one member after the other, each as soon as the earlier ones have failed or are slow, until
/// one answers. Those that failed are asked again.
/// </summary>
/// <param name="ask">Asks a member.</param>
/// <param name="patience">How long an answer may take before the next member is asked as well.</param>
/// <param name="time">The clock.</param>
/// <param name="cancellationToken">Ends the race.</param>
internal sealed class HedgedRequest<T>(
    Func<int, CancellationToken, Task<T>> ask, TimeSpan patience, TimeProvider time,
    CancellationToken cancellationToken)
    : IDisposable
{
    /// <summary>Before a member that failed is asked again, as in etcd's own client.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(25);

    private readonly CancellationTokenSource _over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
    private readonly Dictionary<Task<T>, int> _pending = [];
    private readonly HashSet<int> _failed = [];

    /// <summary>Gets the members that could not answer when they were last asked.</summary>
    public IReadOnlyCollection<int> Failed => [.. _failed.Except(_pending.Values)];

    /// <summary>Gets the members that have not answered yet.</summary>
    public IReadOnlyCollection<int> Pending =>
        [.. _pending.Where(one => !one.Key.IsCompleted).Select(one => one.Value)];

    /// <summary>Runs the race.</summary>
    /// <param name="members">Who is asked, in this order.</param>
    /// <param name="failed">Told why a member could not answer.</param>
    /// <returns>Who answered first, if only by an error that any member would give.</returns>
    /// <exception cref="OperationCanceledException">The race was ended from outside.</exception>
    public async Task<(int Member, Task<T> Answer)> RunAsync(IReadOnlyList<int> members, Action<Status> failed)
    {
        var next = new Queue<int>(members);
        for (var pause = TimeSpan.Zero; ;)
        {
            if (pause == TimeSpan.Zero && next.TryDequeue(out int asked))
            {
                _pending.Add(ask(asked, _over.Token), asked);
                pause = patience;
            }

            using var end = CancellationTokenSource.CreateLinkedTokenSource(_over.Token);
            var wait = Task.Delay(next.Count > 0 ? pause : Timeout.InfiniteTimeSpan, time, end.Token);
            var first = await Task.WhenAny([.. _pending.Keys, wait]);
            cancellationToken.ThrowIfCancellationRequested();
            pause = TimeSpan.Zero;
            if (first == wait)
            {
                continue;
            }

            await end.CancelAsync();
            var answer = (Task<T>)first;
            _pending.Remove(answer, out int member);
            _failed.Remove(member);
            if (!IsFailure(answer))
            {
                return (member, answer);
            }

            _failed.Add(member);
            next.Enqueue(member);
            if (answer.Exception?.InnerException is RpcException e)
            {
                failed(e.Status);
            }

            if (_failed.Contains(next.Peek()))
            {
                pause = RetryDelay;
            }
        }
    }

    /// <summary>Waits until those that are still asked have answered, but not longer than some time.</summary>
    /// <returns>Who had that time and did not answer.</returns>
    public async Task<IReadOnlyCollection<int>> WaitForOthersAsync(TimeSpan longest)
    {
        await Task.WhenAny(Task.WhenAll(_pending.Keys), Task.Delay(longest, time, _over.Token));
        return _over.IsCancellationRequested ? [] : Pending;
    }

    /// <summary>Ends the calls that nobody waits for any more.</summary>
    public void Dispose()
    {
        _over.Cancel();
        foreach (var late in _pending.Keys)
        {
            _ = late.ContinueWith(task => _ = task.Exception, TaskScheduler.Default);
        }

        _over.Dispose();
    }

    private static bool IsFailure(Task answer) =>
        answer.IsCanceled || (answer.Exception?.InnerException is RpcException e && EtcdFailure.IsOfMember(e.Status));
}
