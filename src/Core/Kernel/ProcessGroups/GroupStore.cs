using System.Runtime.CompilerServices;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Store;
using Mvccpb;

namespace Microkernel.Kernel.ProcessGroups;

/// <summary>
/// Keeps process groups in the store: each change is a compare-and-swap, and their events are followed without a gap.
/// </summary>
internal sealed class GroupStore(IKeyValueStore store, StateWriter writer)
{
    /// <summary>A member that falls further behind joins again.</summary>
    private const ulong EventsKept = 1000;

    /// <summary>Changes a group whatever else is so; answers what it is now.</summary>
    public Task<GroupViewBuilder> ChangeAsync(string group, Action<GroupViewBuilder> change, CancellationToken ct) =>
        ChangeAsync(group, change, () => [], ct);

    /// <summary>Changes a group, trying again where somebody else was quicker; answers what it is now.</summary>
    /// <param name="group">Its name.</param>
    /// <param name="change">What to do with it.</param>
    /// <param name="given">Comparisons that must hold for it, made again for each try.</param>
    /// <param name="ct">Ends the wait.</param>
    public async Task<GroupViewBuilder> ChangeAsync(
        string group, Action<GroupViewBuilder> change, Func<IEnumerable<Compare>> given, CancellationToken ct)
    {
        var key = ByteString.CopyFromUtf8(Tables.Groups.KeyOf(group));
        while (true)
        {
            var transaction = new Transaction().If(given());
            var found = (await store.RangeAsync(new RangeRequest { Key = key }, ct)).Kvs.FirstOrDefault();
            var before = found is null ? new GroupRecord { Oldest = 1 } : Tables.Groups.Parse(found.Value);
            var builder = new GroupViewBuilder(before);
            change(builder);
            if (builder.Record.Equals(before) && (found is null || !builder.Supersedes))
            {
                return builder;
            }

            transaction.If(Tables.Groups.AtRevision(group, found?.ModRevision ?? 0))
                .Add(builder.Events.Select(added => Tables.GroupEvents.Put(EventKey(group, added.Sequence), added)))
                .Add(Trim(group, builder.Record))
                .Put(Tables.Groups, group, builder.Record);
            if (await writer.CommitAndWaitAsync(transaction, ct) is not null)
            {
                return builder;
            }
        }
    }

    /// <summary>The events after a number, those that are there and those to come.</summary>
    /// <exception cref="RpcException">OUT_OF_RANGE: the next one is no longer kept.</exception>
    public async IAsyncEnumerable<GroupEvent> FollowAsync(
        string group, ulong after, [EnumeratorCancellation] CancellationToken ct)
    {
        var begin = StoreKey(group, after + 1);
        var end = StoreKey(group, ulong.MaxValue);
        var kept = await store.RangeAsync(new RangeRequest { Key = begin, RangeEnd = end, Serializable = true }, ct);
        foreach (var pair in kept.Kvs)
        {
            yield return Next(pair);
        }

        var watch = new WatchCreateRequest { Key = begin, RangeEnd = end, StartRevision = kept.Header.Revision + 1 };
        await foreach (var response in store.WatchAsync(watch, ct))
        {
            foreach (var change in response.Events)
            {
                if (change.Type == Event.Types.EventType.Put)
                {
                    yield return Next(change.Kv);
                }
            }
        }

        GroupEvent Next(KeyValue pair)
        {
            var next = Tables.GroupEvents.Parse(pair.Value);
            after++;
            if (next.Sequence != after)
            {
                throw new RpcException(new Status(
                    StatusCode.OutOfRange,
                    $"after: event {after} is no longer kept, the next is {next.Sequence}: join again"));
            }

            return next;
        }
    }

    private static IEnumerable<RequestOp> Trim(string group, GroupRecord record)
    {
        if (record.Sequence - record.Oldest < EventsKept)
        {
            return [];
        }

        var begin = StoreKey(group, record.Oldest);
        record.Oldest = record.Sequence - EventsKept + 1;
        return [StoreOperations.DeleteRange(begin, StoreKey(group, record.Oldest))];
    }

    /// <summary>Sorts as the number does.</summary>
    private static string EventKey(string group, ulong sequence) => $"{group}/{sequence:D20}";

    private static ByteString StoreKey(string group, ulong sequence) =>
        ByteString.CopyFromUtf8(Tables.GroupEvents.KeyOf(EventKey(group, sequence)));
}
