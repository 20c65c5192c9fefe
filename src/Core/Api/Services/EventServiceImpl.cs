using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Api.Security;
using Microkernel.Kernel.State;
using Microkernel.Store;
using Microkernel.V1;

namespace Microkernel.Api.Services;

/// <summary>Serves events from the store.</summary>
internal sealed class EventServiceImpl(IKeyValueStore store, ClusterTracker tracker) : EventService.EventServiceBase
{
    private static readonly ByteString Begin = Tables.Events.Begin;
    private static readonly ByteString End = KeyPrefix.EndOf(Begin);

    public override async Task ListEvents(
        ListEventsRequest request, IServerStreamWriter<ListEventsResponse> responseStream, ServerCallContext context)
    {
        var ct = context.CancellationToken;
        var kept = await store.RangeAsync(new RangeRequest { Key = Begin, RangeEnd = End, Serializable = true }, ct);
        var matching = Shown(kept.Kvs).ToList();
        foreach (var happened in request.Limit == 0 ? matching : matching.TakeLast((int)request.Limit))
        {
            await responseStream.SendAsync(new ListEventsResponse { Event = happened }, ct);
        }

        if (!request.Follow)
        {
            return;
        }

        var watch = new WatchCreateRequest { Key = Begin, RangeEnd = End, StartRevision = kept.Header.Revision + 1 };
        try
        {
            await foreach (var response in store.WatchAsync(watch, ct))
            {
                var added = response.Events.Where(change => change.Type == Mvccpb.Event.Types.EventType.Put);
                foreach (var happened in Shown(added.Select(change => change.Kv)))
                {
                    await responseStream.SendAsync(new ListEventsResponse { Event = happened }, ct);
                }
            }
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // The caller ended the stream.
        }

        // Labels may change while a stream is open.
        IEnumerable<Event> Shown(IEnumerable<Mvccpb.KeyValue> stored)
        {
            var scope = ResourceScope.Of(Caller.Of(context), tracker.Current);
            return EventSequences.Read(stored).Where(happened => Wanted(happened) && scope?.Shows(happened) != false);
        }

        bool Wanted(Event happened) => happened.Sequence > request.After &&
            (request.About is null || (request.About.Name == happened.About?.Name &&
                string.Equals(request.About.Kind, happened.About.Kind, StringComparison.OrdinalIgnoreCase)));
    }
}
