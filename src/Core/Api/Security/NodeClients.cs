using System.Collections.Concurrent;
using Grpc.Core;
using Grpc.Core.Interceptors;
using Grpc.Net.Client;
using Microkernel.Api.Calls;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.State;
using Microkernel.Rpc;

namespace Microkernel.Api.Security;

/// <summary>Clients over the network; a node's addresses are tried in turn.</summary>
internal sealed class NodeClients(MemberDirectory members, ClusterTracker tracker, PeerDialer dialer, TimeProvider time)
    : INodeClients, IDisposable
{
    private readonly ConcurrentDictionary<string, GrpcChannel> _channels = new();

    /// <summary>Nodes by the host name of their channel, which stands for all their addresses.</summary>
    private readonly ConcurrentDictionary<string, string> _nodes = new();

    private SocketsHttpHandler? _handler;
    private int _opened;

    public CallInvoker To(string node) =>
        new UntypedCallInvoker(_channels.GetOrAdd(node, Open).Intercept(new MonotonicDeadlines(time)));

    public void Dispose()
    {
        foreach (var channel in _channels.Values)
        {
            channel.Dispose();
        }

        _handler?.Dispose();
    }

    private ClusterMember Find(string node)
    {
        var member = members.Get(node);
        return member with { Addresses = RingAddresses.AddTo(node, member.Addresses, tracker.Current) };
    }

    private GrpcChannel Open(string node)
    {
        members.Get(node);
        // Underscores and the like would not do in a host name.
        var host = $"node{Interlocked.Increment(ref _opened)}";
        _nodes[host] = node;
        return GrpcChannel.ForAddress($"{dialer.Scheme}://{host}", new GrpcChannelOptions
        {
            MaxReceiveMessageSize = Limits.MessageBytes,
            HttpHandler = LazyInitializer.EnsureInitialized(ref _handler, CreateHandler),
        });
    }

    /// <summary>One serves all nodes: each has a timer that fires every second.</summary>
    private SocketsHttpHandler CreateHandler() => new()
    {
        UseProxy = false,
        // A ping gives the other host something to acknowledge; its timeout is only for a core that stands still.
        KeepAlivePingDelay = TimeSpan.FromSeconds(1),
        KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
        KeepAlivePingTimeout = TimeSpan.FromSeconds(10),
        ConnectCallback = async (context, ct) => await dialer.ConnectAsync(Find(_nodes[context.DnsEndPoint.Host]), ct),
    };
}
