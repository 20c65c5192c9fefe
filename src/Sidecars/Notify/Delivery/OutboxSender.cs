using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Notify.Delivery;

/// <summary>
/// Delivers the outbox in the background: in order for each receiver, and independently of the other receivers.
/// </summary>
internal sealed class OutboxSender(
    Func<Receiver, Notification, Task<DeliveryResult>> send, Failures failures, TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Route> _routes = [];

    /// <summary>
    /// Begins the next delivery to each receiver that has none under way and does not wait after a failure.
    /// </summary>
    public void Deliver(IEnumerable<Letter> outbox, IEnumerable<Receiver> receivers)
    {
        lock (_lock)
        {
            foreach (var receiver in receivers)
            {
                _routes.TryAdd(receiver.Name, new Route(time));
                var route = _routes[receiver.Name];
                var waiting = outbox.Where(letter => letter.Alerts.Contains(receiver.Name));
                if (route.Begin(receiver, [.. waiting.Select(letter => letter.Notification)]) is { } next)
                {
                    _ = SendAsync(route, next.To, next.Message);
                }
            }
        }
    }

    /// <summary>Takes out of an outbox what was delivered, or is for an Alert that was deleted.</summary>
    public void Prune(IList<Letter> outbox, IEnumerable<Receiver> receivers)
    {
        var declared = receivers.Where(receiver => receiver.Spec.Script is null)
            .Select(receiver => receiver.Name).ToHashSet();
        lock (_lock)
        {
            foreach (var gone in _routes.Keys.Except(declared).ToList())
            {
                _routes.Remove(gone);
            }

            foreach (var letter in outbox.ToList())
            {
                foreach (var alert in letter.Alerts.ToList())
                {
                    if (!declared.Contains(alert)
                        || _routes.GetValueOrDefault(alert)?.IsDone(letter.Notification) == true)
                    {
                        letter.Alerts.Remove(alert);
                    }
                }

                if (letter.Alerts.Count == 0)
                {
                    outbox.Remove(letter);
                }
            }
        }
    }

    /// <summary>Ends the wait after a failure: the receiver is known to work again.</summary>
    public void RetryNow(string alert)
    {
        lock (_lock)
        {
            _routes.GetValueOrDefault(alert)?.RetryNow();
        }
    }

    private async Task SendAsync(Route route, Receiver receiver, Notification message)
    {
        var result = await send(receiver, message);
        failures.Note(receiver.Name, result);
        lock (_lock)
        {
            route.End(message, result);
        }
    }
}
