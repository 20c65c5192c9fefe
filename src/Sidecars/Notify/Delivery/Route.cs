using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Notify.Delivery;

/// <summary>
/// Decides which message one Alert gets next. A receiver that fails keeps all messages waiting, in order. A message
/// that it refuses, or takes for only some recipients, steps aside for the later ones.
/// </summary>
internal sealed class Route(TimeProvider time)
{
    /// <summary>More than an outbox has messages.</summary>
    private const int RememberedMax = 100;
    private static readonly TimeSpan RetryMin = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RetryMax = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan RetryAfterMax = TimeSpan.FromMinutes(10);

    private readonly List<string> _done = [];
    private readonly HashSet<string> _refused = [];
    private readonly Dictionary<string, (IReadOnlyList<string> Recipients, long Tried)> _deferred = [];
    private Receiver? _receiver;
    private bool _isBusy;
    private long _tried;
    private TimeSpan _wait;

    public bool IsDone(Notification message) => _done.Contains(message.Id);

    /// <summary>Takes the message that is due, with those who are yet to get it; null where none is.</summary>
    public (Receiver To, Notification Message)? Begin(Receiver receiver, IReadOnlyList<Notification> waiting)
    {
        if (_isBusy)
        {
            return null;
        }

        if (!receiver.Equals(_receiver))
        {
            // It may have been corrected.
            _receiver = receiver;
            _deferred.Clear();
            RetryNow();
        }

        ForgetAllBut(waiting.Select(message => message.Id).ToList());
        if (time.GetElapsedTime(_tried) < _wait || waiting.FirstOrDefault(IsDue) is not { } next)
        {
            return null;
        }

        _isBusy = true;
        var to = receiver.Clone();
        if (_deferred.TryGetValue(next.Id, out var deferred))
        {
            to.Spec.Mail.To.Clear();
            to.Spec.Mail.To.Add(deferred.Recipients);
        }

        return (to, next);
    }

    public void End(Notification message, DeliveryResult result)
    {
        var backOff = Math.Clamp(_wait.Ticks * 2, RetryMin.Ticks, RetryMax.Ticks);
        _isBusy = false;
        _tried = time.GetTimestamp();
        _wait = TimeSpan.Zero;
        if (result.IsDelivered)
        {
            // What was refused is given up: an alarm must not arrive after its all-clear.
            _done.AddRange([.. _refused, message.Id]);
            _done.RemoveRange(0, Math.Max(0, _done.Count - RememberedMax));
        }
        else if (result.IsRefused)
        {
            _refused.Add(message.Id);
        }
        else if (result.Deferred.Count > 0)
        {
            _deferred[message.Id] = (result.Deferred, _tried);
        }
        else
        {
            _wait = TimeSpan.FromTicks(Math.Clamp(result.RetryAfter.Ticks, backOff, RetryAfterMax.Ticks));
        }
    }

    /// <summary>Tries everything again at once: the receiver may work now.</summary>
    public void RetryNow()
    {
        _wait = TimeSpan.Zero;
        _refused.Clear();
    }

    private bool IsDue(Notification message) => !IsDone(message) && !_refused.Contains(message.Id)
        && (!_deferred.TryGetValue(message.Id, out var deferred) || time.GetElapsedTime(deferred.Tried) >= RetryMax);

    private void ForgetAllBut(List<string> ids)
    {
        _refused.IntersectWith(ids);
        foreach (var id in _deferred.Keys.Except(ids).ToList())
        {
            _deferred.Remove(id);
        }
    }
}
