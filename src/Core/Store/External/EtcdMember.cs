using Grpc.Core;
using Grpc.Net.Client;

namespace Microkernel.Store.External;

/// <summary>The connection to one member of etcd.</summary>
internal sealed class EtcdMember : IAsyncDisposable
{
    private readonly GrpcChannel _channel;
    private CancellationTokenSource _left = new();

    public EtcdMember(string endpoint, EtcdStoreOptions options)
    {
        _channel = GrpcChannel.ForAddress(EtcdEndpoint.Parse(endpoint), new GrpcChannelOptions
        {
            // A range may be large, and etcd itself sets no limit on what it sends.
            MaxReceiveMessageSize = null,
            HttpHandler = Handler(options),
            DisposeHttpClient = true,
            // A member that comes back is used again soon; meanwhile the others are.
            InitialReconnectBackoff = TimeSpan.FromMilliseconds(100),
            MaxReconnectBackoff = TimeSpan.FromSeconds(1),
        });
        Invoker = _channel.CreateCallInvoker();
    }

    /// <summary>Gets what calls are made with.</summary>
    public CallInvoker Invoker { get; }

    /// <summary>Gets whether there is a connection: what is sent now either arrives or may have arrived.</summary>
    public bool IsConnected => _channel.State == ConnectivityState.Ready;

    /// <summary>Gets what is cancelled when this member is next left for another one.</summary>
    public CancellationToken Left => Volatile.Read(ref _left).Token;

    /// <summary>Ends what watches here: another member is used now.</summary>
    public void Leave() => _ = Interlocked.Exchange(ref _left, new CancellationTokenSource()).CancelAsync();

    public async ValueTask DisposeAsync()
    {
        await _channel.ShutdownAsync();
        _channel.Dispose();
    }

    private static SocketsHttpHandler Handler(EtcdStoreOptions options)
    {
        var handler = new SocketsHttpHandler
        {
            EnableMultipleHttp2Connections = true,
            ConnectTimeout = TimeSpan.FromSeconds(2),
            // etcd ends connections with pings more often than every 5 seconds, or with any while nothing is asked.
            KeepAlivePingDelay = TimeSpan.FromSeconds(10),
            KeepAlivePingTimeout = TimeSpan.FromSeconds(3),
            KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
        };
        if (options.Tls is { } tls)
        {
            handler.SslOptions = tls;
        }

        return handler;
    }
}
