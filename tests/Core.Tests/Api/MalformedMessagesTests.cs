using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.Api.Calls;
using Microkernel.V1;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Microkernel.Core.Tests.Api;

public class MalformedMessagesTests
{
    private static readonly Marshaller<byte[]> Raw = Marshallers.Create(bytes => bytes, bytes => bytes);

    [Fact]
    public async Task Call_WithBytesThatAreNoMessage_IsAnInvalidArgument()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel =>
            kestrel.Listen(System.Net.IPAddress.Loopback, 0, listen => listen.Protocols = HttpProtocols.Http2));
        builder.Services.AddGrpc();
        await using var server = builder.Build();
        server.Use(next => context => MalformedMessages.PassAsync(context, next));
        server.MapGrpcService<NoObjects>();
        await server.StartAsync(TestContext.Current.CancellationToken);
        using var channel = GrpcChannel.ForAddress(server.Urls.First());
        var method = new Method<byte[], byte[]>(MethodType.Unary, "microkernel.v1.ObjectService", "Get", Raw, Raw);

        var refused = await Assert.ThrowsAsync<RpcException>(async () =>
            await channel.CreateCallInvoker().AsyncUnaryCall(method, null, default, [0x0A, 0xFF]));

        Assert.Equal(StatusCode.InvalidArgument, refused.StatusCode);
        Assert.StartsWith("the request is malformed: ", refused.Status.Detail, StringComparison.Ordinal);
    }

    private sealed class NoObjects : ObjectService.ObjectServiceBase;
}
