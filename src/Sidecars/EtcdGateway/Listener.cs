using System.Net;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Microkernel.EtcdGateway;

/// <summary>The HTTP server of one gateway. It listens only on the loopback address, since it has no TLS.</summary>
internal sealed class Listener(JsonApi api) : IHttpApplication<HttpContext>
{
    private const int ConnectionsMax = 256;

    /// <summary>Listens until the result is disposed, which ends all connections at once.</summary>
    /// <exception cref="IOException">The port is taken.</exception>
    public IDisposable Start(int port, ILoggerFactory loggers)
    {
        var options = new KestrelServerOptions { AddServerHeader = false };
        options.Limits.MaxRequestBodySize = JsonApi.RequestBytesMax;
        options.Limits.MaxConcurrentConnections = ConnectionsMax;
        options.Listen(IPAddress.Loopback, port, listen => listen.Protocols = HttpProtocols.Http1);
        var sockets = new SocketTransportFactory(Options.Create(new SocketTransportOptions()), loggers);
        var server = new KestrelServer(Options.Create(options), sockets, loggers);
        server.StartAsync(this, CancellationToken.None).GetAwaiter().GetResult();
        return server;
    }

    public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures);

    public Task ProcessRequestAsync(HttpContext context) => api.ServeAsync(context);

    public void DisposeContext(HttpContext context, Exception? exception)
    {
    }
}
