using Etcdserverpb;
using Grpc.Core;

namespace Microkernel.Store.External;

/// <summary>The store in an external etcd (3.4 or later).</summary>
public sealed class EtcdKeyValueStore : IKeyValueStore, IAsyncDisposable
{
    private readonly EtcdConnection _connection;
    private readonly EtcdStoreOptions _options;
    private long _seen;

    /// <summary>Creates a client; connects with the first request.</summary>
    /// <param name="options">How to reach it.</param>
    /// <param name="time">The clock for deadlines; null is the system's.</param>
    public EtcdKeyValueStore(EtcdStoreOptions options, TimeProvider? time = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        _options = options;
        _connection = new EtcdConnection(options, time ?? TimeProvider.System);
        Space = new StoreSpace(0, 0, options.QuotaBytes);
    }

    /// <inheritdoc/>
    public StoreSpace Space { get; internal set; }

    /// <inheritdoc/>
    public async ValueTask<RangeResponse> RangeAsync(
        RangeRequest request, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(request);
        long seen = Volatile.Read(ref _seen);
        var response = await ReadAsync(request, cancellationToken);
        // A member's own state may be older than what another one has answered: time never runs back.
        if (request.Serializable && response.Header.Revision < seen)
        {
            response = await ReadAsync(new RangeRequest(request) { Serializable = false }, cancellationToken);
        }

        See(response.Header);
        return response;
    }

    /// <inheritdoc/>
    public async Task<PutResponse> PutAsync(PutRequest request, CancellationToken cancellationToken = default)
    {
        var response = await _connection.TellAsync(
            (invoker, options) => new KV.KVClient(invoker).PutAsync(request, options).ResponseAsync, cancellationToken);
        See(response.Header);
        return response;
    }

    /// <inheritdoc/>
    public async Task<DeleteRangeResponse> DeleteRangeAsync(
        DeleteRangeRequest request, CancellationToken cancellationToken = default)
    {
        var response = await _connection.TellAsync(
            (invoker, options) => new KV.KVClient(invoker).DeleteRangeAsync(request, options).ResponseAsync,
            cancellationToken);
        See(response.Header);
        return response;
    }

    /// <inheritdoc/>
    public async Task<TxnResponse> TxnAsync(TxnRequest request, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(request);
        var sent = _options.NestsTransactions ? TransactionNesting.Nest(request) : request;
        EtcdCall<TxnResponse> call = (invoker, options) => new KV.KVClient(invoker)
            .TxnAsync(sent, options).ResponseAsync;
        var response = await (Transactions.ReadOnlyTransaction.Is(request)
            ? _connection.AskAsync(call, cancellationToken)
            : _connection.TellAsync(call, cancellationToken));
        See(response.Header);
        return sent == request ? response : TransactionNesting.Flatten(request, response);
    }

    /// <inheritdoc/>
    public Task<CompactionResponse> CompactAsync(
        CompactionRequest request, CancellationToken cancellationToken = default) =>
        _connection.TellAsync(
            (invoker, options) => new KV.KVClient(invoker).CompactAsync(request, options).ResponseAsync,
            cancellationToken);

    /// <inheritdoc/>
    public Task<LeaseGrantResponse> LeaseGrantAsync(
        LeaseGrantRequest request, CancellationToken cancellationToken = default) =>
        _connection.TellAsync(
            (invoker, options) => new Lease.LeaseClient(invoker).LeaseGrantAsync(request, options).ResponseAsync,
            cancellationToken);

    /// <inheritdoc/>
    public Task<LeaseRevokeResponse> LeaseRevokeAsync(
        LeaseRevokeRequest request, CancellationToken cancellationToken = default) =>
        _connection.TellAsync(
            (invoker, options) => new Lease.LeaseClient(invoker).LeaseRevokeAsync(request, options).ResponseAsync,
            cancellationToken);

    /// <inheritdoc/>
    public Task<LeaseKeepAliveResponse> LeaseKeepAliveAsync(
        LeaseKeepAliveRequest request, CancellationToken cancellationToken = default) =>
        _connection.AskAsync((invoker, options) => KeepAliveAsync(invoker, options, request), cancellationToken);

    /// <inheritdoc/>
    public Task<LeaseTimeToLiveResponse> LeaseTimeToLiveAsync(
        LeaseTimeToLiveRequest request, CancellationToken cancellationToken = default) =>
        _connection.AskAsync(
            (invoker, options) => new Lease.LeaseClient(invoker).LeaseTimeToLiveAsync(request, options).ResponseAsync,
            cancellationToken);

    /// <inheritdoc/>
    public Task<LeaseLeasesResponse> LeaseLeasesAsync(
        LeaseLeasesRequest request, CancellationToken cancellationToken = default) =>
        _connection.AskAsync(
            (invoker, options) => new Lease.LeaseClient(invoker).LeaseLeasesAsync(request, options).ResponseAsync,
            cancellationToken);

    /// <inheritdoc/>
    public IAsyncEnumerable<WatchResponse> WatchAsync(
        WatchCreateRequest request, CancellationToken cancellationToken = default) =>
        new EtcdWatch(_connection, _options, request).RunAsync(cancellationToken);

    /// <summary>Asks a member how it is: its version, its size, the alarms of the whole etcd.</summary>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>What it says.</returns>
    public Task<StatusResponse> StatusAsync(CancellationToken cancellationToken = default) =>
        _connection.AskAsync(
            (invoker, options) =>
                new Maintenance.MaintenanceClient(invoker).StatusAsync(new StatusRequest(), options).ResponseAsync,
            cancellationToken);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _connection.DisposeAsync();

    private static async Task<LeaseKeepAliveResponse> KeepAliveAsync(
        CallInvoker invoker, CallOptions options, LeaseKeepAliveRequest request)
    {
        using var call = new Lease.LeaseClient(invoker).LeaseKeepAlive(options);
        await call.RequestStream.WriteAsync(request, options.CancellationToken);
        return await call.ResponseStream.MoveNext(options.CancellationToken)
            ? call.ResponseStream.Current
            : throw new StoreException(StoreError.Stopped);
    }

    private Task<RangeResponse> ReadAsync(RangeRequest request, CancellationToken cancellationToken) =>
        _connection.AskAsync(
            (invoker, options) => new KV.KVClient(invoker).RangeAsync(request, options).ResponseAsync,
            cancellationToken);

    private void See(ResponseHeader header)
    {
        long seen;
        while ((seen = Volatile.Read(ref _seen)) < header.Revision)
        {
            Interlocked.CompareExchange(ref _seen, header.Revision, seen);
        }
    }
}
