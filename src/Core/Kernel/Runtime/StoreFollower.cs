using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Store;

namespace Microkernel.Kernel.Runtime;

/// <summary>Reads the store, and then publishes a snapshot for each change. One pass lasts for one watch.</summary>
internal sealed class StoreFollower(
    IKeyValueStore store, StoreHistory history, ClusterSnapshot empty, ClusterTracker tracker, KernelContext context)
    : Controller
{
    private static readonly ByteString RootKey = ByteString.CopyFromUtf8(Table.Root);
    private static readonly ByteString RootEnd = KeyPrefix.EndOf(RootKey);

    private CancellationTokenSource? _watching;

    public override TimeSpan RetryInterval => TimeSpan.FromMilliseconds(100);

    public override void Watch(Triggers on) => tracker.Overdue += () => context.Post(() => _watching?.Cancel());

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var loaded = await context.OffloadAsync(() => LoadAsync(ct));
        // A member of an external etcd may lag, or may have been restored.
        if (loaded.Revision < tracker.Current.Revision)
        {
            return RetryInterval;
        }

        tracker.Publish(loaded);
        var watch = new WatchCreateRequest
        {
            Key = RootKey,
            RangeEnd = RootEnd,
            StartRevision = tracker.Current.Revision + 1,
            ProgressNotify = true,
        };
        _watching?.Dispose();
        _watching = CancellationTokenSource.CreateLinkedTokenSource(ct);
        await foreach (var response in store.WatchAsync(watch, _watching.Token))
        {
            if (response.Canceled)
            {
                throw new OperationCanceledException(response.CancelReason);
            }

            // The first response names the store's newest revision, whose changes are yet to come.
            if (!response.Created)
            {
                Apply(response);
            }
        }

        return RetryInterval;
    }

    private async Task<ClusterSnapshot> LoadAsync(CancellationToken ct)
    {
        var all = await store.RangeAsync(
            new RangeRequest { Key = RootKey, RangeEnd = RootEnd, Serializable = true }, ct);
        var snapshot = all.Kvs.Aggregate(
            empty, (before, pair) => before.With(pair.Key.ToStringUtf8(), history.ValueOf(pair), pair.ModRevision));
        return snapshot with { Revision = all.Header.Revision, ContentRevision = all.Header.Revision };
    }

    private void Apply(WatchResponse response)
    {
        var next = tracker.Current;
        foreach (var change in response.Events)
        {
            var value = change.Type == Mvccpb.Event.Types.EventType.Put ? change.Kv.Value : null;
            next = next.With(change.Kv.Key.ToStringUtf8(), value, change.Kv.ModRevision);
            tracker.LastChange = change.Kv.ModRevision;
        }

        tracker.Publish(next with
        {
            Revision = Math.Max(next.Revision, response.Header.Revision),
            ContentRevision = ReferenceEquals(next, tracker.Current) ? next.ContentRevision : tracker.LastChange,
        });
    }
}
