using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Notify.Delivery;

/// <summary>
/// Delivers the outbox in the background: in order for each receiver, and independently of the other receivers.
/// </summary>
internal sealed class OutboxSender(
    Func<Receiver, Notification, Task<DeliveryResult>> send, Failures failures, TimeProvider time)
{
    /// <summary>More than an outbox has messages.</summary>
    private const int RememberedMax = 100;

    private static readonly TimeSpan RetryMin = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RetryMax = TimeSpan.FromMinutes(1);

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
                if (!_routes.TryGetValue(receiver.Name, out var route))
                {
                    _routes[receiver.Name] = route = new Route();
                }

                var waits = receiver.Equals(route.Receiver) && time.GetElapsedTime(route.Tried) < route.Wait;
                var next = outbox.FirstOrDefault(letter => letter.Alerts.Contains(receiver.Name)
                    && !route.Delivered.Contains(letter.Notification.Id));
                if (route.IsBusy || waits || next is null)
                {
                    continue;
                }

                (route.IsBusy, route.Receiver) = (true, receiver);
                _ = SendAsync(route, receiver, next.Notification);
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
                        || _routes.GetValueOrDefault(alert)?.Delivered.Contains(letter.Notification.Id) == true)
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
            if (_routes.TryGetValue(alert, out var route))
            {
                route.Wait = TimeSpan.Zero;
            }
        }
    }

    private async Task SendAsync(Route route, Receiver receiver, Notification message)
    {
        var result = await send(receiver, message);
        failures.Note(receiver.Name, result);
        lock (_lock)
        {
            (route.IsBusy, route.Tried) = (false, time.GetTimestamp());
            route.Wait = result.IsDelivered
                ? TimeSpan.Zero
                : TimeSpan.FromTicks(Math.Clamp(route.Wait.Ticks * 2, RetryMin.Ticks, RetryMax.Ticks));
            if (result.IsDelivered)
            {
                route.Delivered.Enqueue(message.Id);
            }

            if (route.Delivered.Count > RememberedMax)
            {
                route.Delivered.Dequeue();
            }
        }
    }

    /// <summary>How deliveries to one Alert stand.</summary>
    private sealed class Route
    {
        public Queue<string> Delivered { get; } = new();

        /// <summary>As it was last tried: one that was corrected is tried at once.</summary>
        public Receiver? Receiver { get; set; }

        public bool IsBusy { get; set; }

        public long Tried { get; set; }

        public TimeSpan Wait { get; set; }
    }
}
