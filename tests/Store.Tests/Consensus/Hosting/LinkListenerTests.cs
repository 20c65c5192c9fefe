using System.Net;
using Microkernel.Consensus.Transport;
using Microkernel.StoreServer;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Consensus.Tests.Hosting;

public sealed class LinkListenerTests
{
    [Fact]
    public async Task Answer_WhoseCallerHasGone_StillGetsRoomToBeWrittenToItsEnd()
    {
        var (room, ct) = (new TaskCompletionSource<int>(), TestContext.Current.CancellationToken);
        await using var transport = new GrpcRaftTransport(new(), TimeProvider.System, NullLoggerFactory.Instance);
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
            kestrel.Listen(IPAddress.Loopback, 0, listen => listen.Protocols = HttpProtocols.Http2));
        builder.Services.AddSingleton(transport).AddRaftLinks();
        await using var app = builder.Build();
        app.Run(async call =>
        {
            await call.Response.BodyWriter.FlushAsync(ct);
            await Task.Delay(Timeout.Infinite, call.RequestAborted)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            room.SetResult(call.Response.BodyWriter.GetSpan().Length);
        });
        await app.StartAsync(ct);
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false })
        {
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };

        (await client.GetAsync(app.Urls.Single(), HttpCompletionOption.ResponseHeadersRead, ct)).Dispose();

        Assert.NotEqual(0, await room.Task);
    }
}
