using System.Net;
using Microkernel.Consensus.Transport;
using Microkernel.Consensus.Transport.Links;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Microkernel.StoreServer;

/// <summary>Lets a host accept links.</summary>
public static class LinkServiceExtensions
{
    /// <summary>
    /// Has the <see cref="GrpcRaftTransport"/> among the services accept links on ports of Kestrel, which must have
    /// been added before.
    /// </summary>
    /// <param name="services">The host's.</param>
    /// <param name="at">The one address that members call; null for all of TCP.</param>
    public static IServiceCollection AddRaftLinks(this IServiceCollection services, IPEndPoint? at = null) =>
        services.AddSingleton<IConnectionListenerFactory>(provider => new ListenerFactory(
            at, provider.GetRequiredService<GrpcRaftTransport>().Links,
            provider.GetRequiredService<IMemoryPoolFactory<byte>>(),
            provider.GetRequiredService<ILoggerFactory>()
                .CreateLogger("Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets")));

    private sealed class ListenerFactory(
        IPEndPoint? at, LinkTable links, IMemoryPoolFactory<byte> pools, ILogger logger)
        : IConnectionListenerFactory, IConnectionListenerFactorySelector
    {
        public bool CanBind(EndPoint endpoint) => endpoint is IPEndPoint && (at is null || at.Equals(endpoint));

        public ValueTask<IConnectionListener> BindAsync(
            EndPoint endpoint, CancellationToken cancellationToken = default) =>
            new(new LinkListener(endpoint, links, pools, logger));
    }
}
