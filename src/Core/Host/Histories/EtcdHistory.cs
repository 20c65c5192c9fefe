using System.Globalization;
using Etcdserverpb;
using Grpc.Core;
using Microkernel.Consensus;
using Microkernel.Core.Hosting;
using Microkernel.Kernel.State;
using Microkernel.Security.Certificates;
using Microkernel.Store;

namespace Microkernel.Core.Histories;

/// <summary>
/// Notices that an external etcd was restored, and begins a new history in it (ADR 0044). A file has the highest
/// revision that this node has seen, and then the name of each history that it has seen, the present one last.
/// </summary>
internal sealed class EtcdHistory(IKeyValueStore store, EtcdStamp stamp, string dataDirectory, TimeProvider time)
{
    /// <summary>Stands for the revision once etcd is known to be behind, so that it cannot catch up.</summary>
    private const long Unreachable = long.MaxValue;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly string _file = Path.Combine(dataDirectory, DataNames.EtcdRevision);
    private readonly TaskCompletionSource _checked = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private List<string> _names = [];
    private long _revision;

    /// <summary>Ends when etcd has first been found up to date. Until then this node must not lead.</summary>
    public Task Checked => _checked.Task;

    /// <summary>Runs before the kernel, and voids etcd's records if the last core has found it behind.</summary>
    /// <exception cref="IOException">That is due, and etcd does not take it.</exception>
    public async Task StartAsync(CancellationToken ct)
    {
        if (File.Exists(_file) && await File.ReadAllLinesAsync(_file, ct) is [var first, .. var names]
            && long.TryParse(first, CultureInfo.InvariantCulture, out _revision))
        {
            _names = [.. names];
        }

        try
        {
            // Each round fails only because another node has written, which may have done the same.
            while (_revision == Unreachable && await ReadAsync(ct) is { } found && _names.Contains(found.Name))
            {
                var beginning = await new StoreHistory(store, new ConfiguredMembers { RestoredRevision = Unreachable })
                    .BeginAsync(ClusterSnapshot.Empty, $"restored-{Guid.NewGuid():N}", ct);
                await store.TxnAsync(beginning.If(Tables.History.NotAfter(found.Revision)).ToRequest(), ct);
            }
        }
        catch (RpcException e)
        {
            throw new IOException($"etcd was restored, and its outdated records cannot be deleted: {e.Status.Detail}");
        }
    }

    /// <exception cref="HistoryEndedException">The core must start again.</exception>
    public async Task WatchAsync(CancellationToken ct)
    {
        using var timer = new PeriodicTimer(Interval, time);
        do
        {
            try
            {
                var found = await ReadAsync(ct);
                Compare(found, hasStamp: await stamp.TryRaiseAsync(isNewHistory: !_names.Contains(found.Name), ct));
                _checked.TrySetResult();
            }
            catch (RpcException)
            {
                // The status reports an etcd that does not answer.
            }
        }
        while (await timer.WaitForNextTickAsync(ct));
    }

    private void Compare(Position found, bool hasStamp)
    {
        var isNew = !_names.Contains(found.Name);
        var isBehind = !isNew && (found.Name != _names[^1] || found.Revision < _revision || !hasStamp);
        if (isNew || isBehind || found.Revision > _revision)
        {
            _names = [.. _names.Union([found.Name])];
            _revision = isBehind ? Unreachable : found.Revision;
            Save(mayFail: !isBehind);
        }

        if (isBehind || (isNew && Checked.IsCompleted))
        {
            throw new HistoryEndedException("etcd was restored from a backup, so every node is probed again");
        }
    }

    private void Save(bool mayFail)
    {
        try
        {
            PemFiles.WritePublic(_file, $"{_revision}\n{string.Join('\n', _names)}\n");
        }
        catch (IOException) when (mayFail)
        {
            // A full disk is reported, and does not stop a core whose state is elsewhere.
        }
    }

    private async Task<Position> ReadAsync(CancellationToken ct)
    {
        var found = await store.RangeAsync(new RangeRequest { Key = Tables.History.Begin }, ct);
        return new(found.Kvs.FirstOrDefault()?.Value.ToBase64() ?? "", found.Header.Revision);
    }

    private sealed record Position(string Name, long Revision);
}
