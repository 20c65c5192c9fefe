using Grpc.Core;
using Microkernel.EndToEnd.Chaos.Site;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Chaos.Rounds;

/// <summary>Follows the events of the cluster from now on, as one node tells them.</summary>
public sealed class EventFeed : IDisposable
{
    private readonly AsyncServerStreamingCall<ListEventsResponse> _call;

    private EventFeed(AsyncServerStreamingCall<ListEventsResponse> call) => _call = call;

    /// <summary>Begins after what has happened so far.</summary>
    public static async Task<EventFeed> OpenAsync(ChaosNode node, CancellationToken cancellationToken)
    {
        var events = new EventService.EventServiceClient(node.Endpoint.Invoker);
        long last = 0;
        using (var kept = events.ListEvents(new ListEventsRequest { Limit = 1 }, cancellationToken: cancellationToken))
        {
            while (await kept.ResponseStream.MoveNext(cancellationToken))
            {
                last = kept.ResponseStream.Current.Event.Sequence;
            }
        }

        var next = new ListEventsRequest { Follow = true, After = last };
        return new EventFeed(events.ListEvents(next, cancellationToken: cancellationToken));
    }

    /// <summary>Waits for an event; false when it did not come in time.</summary>
    public async Task<bool> WaitForAsync(Func<Event, bool> fits, TimeSpan timeout)
    {
        using var deadline = new CancellationTokenSource(timeout);
        try
        {
            while (await _call.ResponseStream.MoveNext(deadline.Token))
            {
                if (fits(_call.ResponseStream.Current.Event))
                {
                    return true;
                }
            }
        }
        catch (Exception e) when (e is RpcException or IOException or OperationCanceledException)
        {
            // The node that tells may be without a quorum for as long.
        }

        return false;
    }

    /// <inheritdoc/>
    public void Dispose() => _call.Dispose();
}
