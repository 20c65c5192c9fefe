using System.Collections.Concurrent;
using Grpc.Core;
using Grpc.Core.Interceptors;
using Grpc.Net.Client;
using Microkernel.Core.Configuration;
using Microkernel.Core.State;
using Microkernel.Core.Threading;
using Microkernel.Rpc;

namespace Microkernel.Core.Security;

/// <summary>Clients over the network; a node's addresses are tried in turn.</summary>
internal sealed class NodeClients(MemberDirectory members, ClusterTracker tracker, PeerDialer dialer, TimeProvider time)
    : INodeClients, IDisposable
{
    private readonly ConcurrentDictionary<string, GrpcChannel> _channels = new();

    public CallInvoker To(string node) =>
        new UntypedCallInvoker(_channels.GetOrAdd(node, Open).Intercept(new MonotonicDeadlines(time)));

    public void Dispose()
    {
        foreach (var channel in _channels.Values)
        {
            channel.Dispose();
        }
    }

    private ClusterMember Find(string node)
    {
        var member = members.Get(node);
        return member with { Addresses = RingAddresses.AddTo(node, member.Addresses, tracker.Current) };
    }

    private GrpcChannel Open(string node)
    {
        members.Get(node);
        // The name stands for all addresses of the node; underscores and the like would not do in a host name.
        return GrpcChannel.ForAddress($"{dialer.Scheme}://node", new GrpcChannelOptions
        {
            DisposeHttpClient = true,
            HttpHandler = new SocketsHttpHandler
            {
                KeepAlivePingDelay = TimeSpan.FromSeconds(1),
                KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
                KeepAlivePingTimeout = TimeSpan.FromSeconds(1),
                ConnectCallback = async (_, ct) => await dialer.ConnectAsync(Find(node), ct),
            },
        });
    }
}
