using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;

namespace Microkernel.Core.Tests.Drivers;

public sealed class DriverCallInvokerTests
{
    [Fact]
    public async Task Call_OfADriverThatTheCoreHasLetGo_IsRefusedAsUnavailable()
    {
        var channel = GrpcChannel.ForAddress("http://driver");
        var client = new DriverService.DriverServiceClient(new DriverCallInvoker(channel.CreateCallInvoker()));
        channel.Dispose();

        var refusal = await Assert.ThrowsAsync<RpcException>(async () => await client.GetHealthAsync(
            new GetHealthRequest(), cancellationToken: TestContext.Current.CancellationToken));

        Assert.Equal(StatusCode.Unavailable, refusal.StatusCode);
    }
}
